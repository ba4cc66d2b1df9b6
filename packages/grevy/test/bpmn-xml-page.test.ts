// Each example of docs/reference/bpmn-xml.md is laid out, deployed without a warning and run, and no element lacks an example.
import { completeDiagram } from '@grevy/bpmn/layout';
import { readText } from '@grevy/test-support/repository/repository';
import { TestEngine } from '@grevy/testing';
import { descendantsOf, parseXml } from '@grevy/xml';
import { expect, it, onTestFinished } from 'vitest';
import { FLOW_NODES, SUPPORTED_FLOW_ELEMENTS } from '../../bpmn/src/document/element-kinds.js';
import { EXECUTED_EXTENSIONS } from '../../bpmn/src/warnings/executed-extensions.js';

const EXAMPLES = [...readText('docs/reference/bpmn-xml.md').matchAll(/^```xml\n([^]*?)^```/gm)].map(
  ([, xml]) => xml,
);
const [FILE, CALLED_PROCESS, DECISION] = EXAMPLES.filter((xml) => xml.includes('<definitions'));
const FRAGMENTS = EXAMPLES.filter((xml) => !xml.includes('<definitions'));
const VARIABLES = {
  orderId: 'a',
  total: 200,
  manager: 'mia',
  items: [1, 2],
  deliveryDate: '2020-01-01T00:00:00Z',
};

/** Connects the start event with each element of the fragment that lacks an incoming flow. */
function modelWith(fragment: string): string {
  const inProcess = (xml: string) => FILE.replace('</process>', `${xml}$&`);
  const flows = [...descendantsOf(parseXml(Buffer.from(inProcess(fragment))).document.root)]
    .filter((each) => each.parent?.localName === 'process' && FLOW_NODES.has(each.localName))
    .filter((each) => !/^(start|boundary)/.test(each.localName) && !each.attribute('triggeredByEvent'))
    .map((each) => each.attribute('id'))
    .filter((id) => id !== 'land' && !inProcess(fragment).includes(`targetRef="${id}"`))
    // The terminate end event waits for the timer, so that the other events run first.
    .map(
      (id) =>
        `<sequenceFlow id="test-${id}" sourceRef="${id === 'stop' ? 'due' : 'placed'}" targetRef="${id}"/>`,
    );
  return inProcess(flows.join('') + fragment);
}

it.each(FRAGMENTS.map((xml) => [/id="(.*?)"/.exec(xml)[1], xml]))(
  'runs the example with "%s"',
  async (_, fragment) => {
    const engine = await TestEngine.start();
    onTestFinished(() => engine.close());
    const resources = [
      { name: 'order.bpmn', content: completeDiagram(Buffer.from(modelWith(fragment))).bytes },
      { name: 'shipment.bpmn', content: completeDiagram(Buffer.from(CALLED_PROCESS)).bytes },
      { name: 'discount.dmn', content: Buffer.from(DECISION) },
      { name: 'approval.form', content: Buffer.from('{"id":"approval","type":"default","components":[]}') },
    ];
    const { warnings = [] } = await engine.client.deployResource({ resources });
    expect(warnings).toEqual([]);
    for (const type of ['charge-card', 'audit', 'check-approval']) engine.jobs(type).complete();

    const order = await engine.start('order', VARIABLES);
    if (fragment.includes('<userTask')) await engine.userTasks.complete('approve');
    await engine.advance('P4D');

    expect(order.state).toBe('completed');
  },
);

it('has an example of each element, event definition and extension', () => {
  const events = [
    'message',
    'timer',
    'signal',
    'error',
    'escalation',
    'link',
    'terminate',
    'compensate',
    'conditional',
  ];
  const names = [
    ...SUPPORTED_FLOW_ELEMENTS,
    ...events.map((event) => `${event}EventDefinition`),
    ...Object.keys(EXECUTED_EXTENSIONS).map((name) => `zeebe:${name}`),
  ];

  // The Modeler writes these four for scripts, agents, embedded forms and connectors.
  expect(names.filter((name) => !new RegExp(`<${name}[ >]`).test(EXAMPLES.join()))).toEqual([
    'zeebe:linkedResources',
    'zeebe:agentDefinition',
    'zeebe:userTaskForm',
    'zeebe:properties',
  ]);
});
