// Is compiled with the types that `grevy types` generates from the onboarding models.
import { GrevyClient } from 'grevy/client';
import { assertThat, TestEngine } from '@grevy/testing';

declare function is<T>(value: T): void;
const client = new GrevyClient();
const ann = { employee: { name: 'Ann' }, salary: 1, department: 'sales', devices: [{ price: 1 }] } as const;

const { result } = await client.createProcessInstanceWithResult({
  bpmnProcessId: 'onboarding',
  variables: ann,
});
is<'finance' | 'none'>(result.routing.group);
is<number>(result.cost); // error: 'undefined'
await client.createProcessInstance({ bpmnProcessId: 'onbording' }); // error: "onbording"
await client.publishMessage({ name: 'contract-signed' });
await client.publishMessage({ name: 'signed' }); // error: "signed"
await client.evaluateDecision({ decisionId: 'routing', variables: { salary: 1, department: 'any' } });
await client.evaluateDecision({ decisionId: 'routing', variables: { salary: '1' } }); // error: 'number'
client.activateJobs({ type: 'order' }); // error: "order"
client.openWorker({
  type: 'order-device',
  handler: async (_job, { variables, customHeaders, complete, throwError }) => {
    is<string[]>([variables.owner, customHeaders.shop]);
    is<number[]>([variables.device.price, variables.price, variables.salary, variables.loopCounter]);
    is(variables.employee.nmae); // error: 'nmae'
    await complete({ serial: 'A1' });
    await complete({ serail: 'A1' }); // error: 'serail'
    await throwError({ errorCode: 'SOLD_OUT' });
    await throwError({ errorCode: 'SOLDOUT' }); // error: "SOLDOUT"
  },
});

const engine = await TestEngine.start();
const instance = await engine.start('onboarding', ann);
await engine.start('onboarding', { ...ann, salary: '1' }); // error: 'number'
await engine.start('onboarding', { ...ann, department: 'sale' }); // error: "sale"
await engine.start('onboarding', { ...ann, department: '"*/`${\\\n\u2028' });
await engine.userTasks.complete('review', { verdict: 'approve' });
await engine.userTasks.complete('review', { reason: '' }); // error: 'verdict'
assertThat(instance).waitsAt('review');
assertThat(instance).waitsAt('reveiw'); // error: "reveiw"
