// What the server of 194e4764 deployed, byte for byte.
const ZEEBE = 'xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"';

const file = (name, text) => ({ name, content: Buffer.from(text) });
const extensions = (xml) => `<extensionElements>${xml}</extensionElements>`;
const flow = (from, to) => `<sequenceFlow id="${from}-${to}" sourceRef="${from}" targetRef="${to}"/>`;
const task = (id) =>
  `<serviceTask id="${id}">${extensions(`<zeebe:taskDefinition type="${id}"/>`)}</serviceTask>`;
const process = (id, content) =>
  file(
    `${id}.bpmn`,
    `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" ${ZEEBE} targetNamespace="t">` +
      `<process id="${id}" isExecutable="true">${content}</process></definitions>`,
  );

/** It sets the variable `shipping` to its own tag. */
const shipping = (tag) =>
  process(
    'shipping',
    extensions(`<zeebe:versionTag value="${tag}"/>`) +
      `<startEvent id="start"/><scriptTask id="set">` +
      extensions(`<zeebe:script expression='="${tag}"' resultVariable="shipping"/>`) +
      `</scriptTask>${flow('start', 'set')}`,
  );

export const FIRST = [
  process(
    'order',
    `<startEvent id="start"/>${task('accept')}${task('report')}<callActivity id="ship">` +
      extensions('<zeebe:calledElement processId="shipping" bindingType="versionTag" versionTag="v1"/>') +
      `</callActivity>${flow('start', 'accept')}${flow('accept', 'ship')}${flow('ship', 'report')}`,
  ),
  shipping('v1'),
  process('plain', '<startEvent id="start"/>'),
  file(
    'fee.dmn',
    `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" ${ZEEBE} id="fees" name="Fees" namespace="t">` +
      `<decision id="fee" name="Fee">${extensions('<zeebe:versionTag value="v1"/>')}` +
      '<literalExpression><text>1</text></literalExpression></decision></definitions>',
  ),
  file('address.form', '{"id":"address","versionTag":"v1"}'),
];

export const SECOND = [shipping('v2')];
