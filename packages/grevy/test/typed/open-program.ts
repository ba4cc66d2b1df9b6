// Is compiled with the types of onboarding models that have expressions for names, and lack a form.
import { GrevyClient } from '@grevy/client';

const client = new GrevyClient();
await client.publishMessage({ name: String(1), variables: { any: 1 } });
client.openWorker({ type: 'any', handler: async (_job, { variables }) => ({ a: variables.b }) });
client.openWorker({ type: 'order-device', handler: async (_job, { variables }) => ({ a: variables.b }) });
client.openWorker({
  type: 'order-device',
  handler: async (_job, { variables }) => ({ a: variables.salary * 2 }),
});
client.openWorker({ type: 'order-device', handler: async () => ({ salary: '1' }) }); // error: 'salary'
await client.createProcessInstance({ bpmnProcessId: 'any' }); // error: "any"
