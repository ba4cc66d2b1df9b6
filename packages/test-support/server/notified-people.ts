// A process whose one user task takes its people and its due date from variables, and a server that mails these people.
import { expect, vi } from 'vitest';
import { deployed, send } from '../rest/rest-calls.js';
import type { MailServer } from '../servers/mail-server.js';
import { basic } from './configured-api.js';

type Server = { readonly restAddress: string };

/** Generous, because a retry may come after a backoff of 30 seconds. */
export const EVENTUALLY = { timeout: 60_000, interval: 50 };

const USERNAMES = ['ana', 'ben', 'cleo'];

/** Ana and Ben are in the group `sales`. Cleo is in no group. Each password is the username. */
export function notificationEnvironment(mailServer: MailServer): Readonly<Record<string, string>> {
  const initial = 'CAMUNDA_SECURITY_INITIALIZATION';
  const group = `${initial}_GROUPS_0`;
  const users = USERNAMES.flatMap((username, index) =>
    Object.entries({
      USERNAME: username,
      PASSWORD: username,
      NAME: username.toUpperCase(),
      EMAIL: `${username}@example.com`,
    }).map(([name, value]) => [`${initial}_USERS_${index}_${name}`, value]),
  );
  return {
    GREVY_NOTIFICATIONS_EMAIL_URL: mailServer.url,
    GREVY_NOTIFICATIONS_EMAIL_FROM: 'Expenses <tasks@example.com>',
    GREVY_MONITOR_SIGNIN_SERVERADDRESS: 'https://example.com/grevy',
    ...Object.fromEntries(users),
    [`${group}_GROUPID`]: 'sales',
    [`${group}_NAME`]: 'Sales',
    [`${group}_USERS`]: 'ana,ben',
    CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic',
    CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED: 'false',
  };
}

/** @param listener the event of a task listener, whose job type is the ID of the process */
export function approvalProcess(id: string, { isNative = true, listener = '' } = {}): string {
  const listeners = `<zeebe:taskListeners><zeebe:taskListener eventType="${listener}" type="${id}" /></zeebe:taskListeners>`;
  return `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="definitions" targetNamespace="http://grevy.test">
  <bpmn:process id="${id}" name="Expenses" isExecutable="true">
    <bpmn:startEvent id="received" />
    <bpmn:sequenceFlow id="f1" sourceRef="received" targetRef="approve" />
    <bpmn:userTask id="approve" name="Approve">
      <bpmn:extensionElements>
        ${isNative ? '<zeebe:userTask />' : ''}
        <zeebe:assignmentDefinition assignee="=assignee" candidateGroups="sales" />
        <zeebe:taskSchedule dueDate="=due" />
        ${listener === '' ? '' : listeners}
      </bpmn:extensionElements>
    </bpmn:userTask>
  </bpmn:process>
</bpmn:definitions>`;
}

export class Approvals {
  constructor(
    private readonly server: () => Server,
    private readonly username = 'cleo',
    private readonly headersOf = (name: string) => basic(name, name),
  ) {}

  as(username: string): Approvals {
    return new Approvals(this.server, username, this.headersOf);
  }

  /** Repeats the request until it succeeds, because a deployment, the read model or a new leader may take a moment. */
  async call(method: string, path: string, body?: unknown) {
    const headers = this.headersOf(this.username);
    return vi.waitFor(async () => {
      const reply = await send(this.server(), method, path, { body, headers });
      expect(reply.status, JSON.stringify(reply.body)).toBeLessThan(300);
      return reply.body;
    }, EVENTUALLY);
  }

  /** Returns the key of the process definition. */
  async deploy(xml: string): Promise<string> {
    const headers = this.headersOf(this.username);
    return vi.waitFor(async () => {
      const body = await (await deployed(this.server(), xml, 'approval.bpmn', headers)).json();
      expect(body).toHaveProperty('deployments');
      return body.deployments[0].processDefinition.processDefinitionKey;
    }, EVENTUALLY);
  }

  /** Starts a case with the name, and returns its task. */
  async start(
    processDefinitionId: string,
    caseName: string,
    { assignee = '', dueMs = 0, ...others } = {},
  ): Promise<Record<'userTaskKey' | 'processInstanceKey', string>> {
    const due = dueMs === 0 ? '' : new Date(dueMs).toISOString();
    const variables = { taskContextDisplayName: caseName, assignee, due, ...others };
    const { processInstanceKey } = await this.call('POST', '/process-instances', {
      processDefinitionId,
      variables,
    });
    return vi.waitFor(async () => {
      const { items } = await this.call('POST', '/user-tasks/search', { filter: { processInstanceKey } });
      expect(items).toHaveLength(1);
      return items[0];
    }, EVENTUALLY);
  }

  pinClock(timestamp: number): Promise<unknown> {
    return this.call('PUT', '/clock', { timestamp });
  }
}
