// Processes that meet the conditions of alerts, and the settings of a server that reports them quickly.
import type { MailServer } from '../servers/mail-server.js';
import { notificationEnvironment } from './notified-people.js';

export function alertEnvironment(mailServer: MailServer): Readonly<Record<string, string>> {
  return {
    ...notificationEnvironment(mailServer),
    GREVY_NOTIFICATIONS_EVENTS: 'none',
    GREVY_NOTIFICATIONS_EMAIL_ALERTS: 'all',
    GREVY_NOTIFICATIONS_EMAIL_ALERTRECIPIENTS: 'ops@example.com',
    GREVY_NOTIFICATIONS_ALERTS_CHECKINTERVAL: '100ms',
    GREVY_NOTIFICATIONS_ALERTS_UNSERVEDAFTER: '0',
    GREVY_NOTIFICATIONS_ALERTS_CLEARAFTER: '0',
  };
}

const extended = (content: string) => `<extensionElements>${content}</extensionElements>`;

export const deadlines = (...values: readonly string[]) =>
  extended(
    `<zeebe:properties>${values.map((value) => `<zeebe:property name="io.grevy:deadline" value="${value}" />`).join('')}</zeebe:properties>`,
  );

export const STEPS = {
  /** The job type is the variable `type`. */
  job: `<serviceTask id="step">${extended('<zeebe:taskDefinition type="=type" />')}</serviceTask>`,
  incident: `<serviceTask id="step">${extended('<zeebe:taskDefinition type="=missing" />')}</serviceTask>`,
  userTask: '<userTask id="step" />',
  loop: `<scriptTask id="step">${extended('<zeebe:script expression="=1" resultVariable="x" />')}</scriptTask>
    <sequenceFlow id="again" sourceRef="step" targetRef="step" />`,
};

export function oneStepProcess(id: string, step: string, extensions = ''): string {
  return `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="definitions" targetNamespace="http://grevy.test">
  <process id="${id}" isExecutable="true">${extensions}
    <startEvent id="start" /><sequenceFlow id="flow" sourceRef="start" targetRef="step" />${step}
  </process>
</definitions>`;
}
