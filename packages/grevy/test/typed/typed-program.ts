// Is compiled with the sample of generated types, and never run. A line that ends in `// error: TEXT` must fail with that text.
import { startServer } from 'grevy';
import { GrevyClient, inProcess, JobWorker, unchecked } from 'grevy/client';
import type { JobContext, JobHandler, JobWorkerOptions, JsonValue } from 'grevy/client';
import { assertThat, TestEngine, type ProcessInstance, type StandIn } from 'grevy/testing';
import 'grevy/testing/vitest';
import * as v from 'valibot';
import { expect } from 'vitest';
import { z } from 'zod';

declare function is<T>(value: T): void;
const client = new GrevyClient({ transport: inProcess(await startServer({ dataDirectory: undefined })) });
interface Laptop {
  colour: string;
}
declare const laptop: Laptop;
const ann = { name: 'Ann', salary: 1 };
const hiring = { bpmnProcessId: 'hire', variables: ann } as const;

await client.createProcessInstance({ ...hiring, variables: { ...ann, team: 'sales', approved: true } });
await client.createProcessInstance({ bpmnProcessId: 'order' });
await client.createProcessInstance({ processDefinitionKey: '1', variables: { any: 1 } });
await client.createProcessInstance({ bpmnProcessId: unchecked('other'), variables: { any: 1 } });
await client.createProcessInstance({ ...hiring, variables: unchecked({ any: 1 }) });
await client.createProcessInstance({ bpmnProcessId: 'ordr' }); // error: Did you mean '"order"'
await client.createProcessInstance({ bpmnProcessId: 'hire' }); // error: 'variables' is missing
await client.createProcessInstance({ ...hiring, variables: { name: '', salry: 1 } }); // error: write 'salary'
await client.createProcessInstance({ ...hiring, variables: { name: '', salary: '1' } }); // error: 'number'
await client.createProcessInstance({ ...hiring, startInstructions: [{ elementId: 'charge' }] }); // error: "charge"
const { result } = await client.createProcessInstanceWithResult(hiring);
is<number>(result.salary);
is<JsonValue | undefined>(result.laptop?.model);
is(result.salry); // error: Did you mean 'salary'
const fetched = await client.createProcessInstanceWithResult({ ...hiring, fetchVariables: ['name'] });
is<string>(fetched.result.name);
is(fetched.result.salary); // error: 'salary' does not exist
await client.createProcessInstanceWithResult({ ...hiring, fetchVariables: ['nme'] }); // error: "nme"
await client.publishMessage({ name: 'contract-signed', variables: { signedOn: new Date() } });
await client.publishMessage({ name: 'contract-singed' }); // error: Did you mean '"contract-signed"'
await client.publishMessage({ name: 'contract-signed', variables: { on: 1 } }); // error: 'on'
await client.broadcastSignal({ signalName: 'hiring-freeze' });
await client.broadcastSignal({ signalName: 'freeze' }); // error: "freeze"
await client.broadcastSignal({ signalName: 'hiring-freeze', variables: { on: 1 } }); // error: Grevy.Variables
const decision = await client.evaluateDecision({ decisionId: 'approvers', variables: { salary: 1 } });
is<readonly string[]>(decision.result);
await client.evaluateDecision({ decisionId: 'aprovers' }); // error: "aprovers"
await client.evaluateDecision({ decisionId: 'approvers', variables: { salry: 1 } }); // error: 'salry'
await client.setVariables({ elementInstanceKey: '1', variables: { paid: true } });
await client.setVariables({ elementInstanceKey: '1', variables: { payd: true } }); // error: 'payd'
await client.completeJob({ jobKey: '1', variables: { paid: 1 } }); // error: 'number'
await client.throwError({ jobKey: '1', errorCode: 'TAKEN' }); // error: "TAKEN"
await client.modifyProcessInstance({ activateInstructions: [{ elementId: 'aprove' }] }); // error: "aprove"
await client.userTasks.complete({ userTaskKey: '1', variables: { approved: true } });
await client.userTasks.complete({ userTaskKey: '1', variables: { aproved: true } }); // error: 'aproved'
await client.userTasks.search({ filter: { elementId: 'create' } }); // error: "create"
client.activateJobs({ type: 'charge' }); // error: "charge"

client.openWorker({
  type: 'create-account',
  fetchVariables: ['name', 'nme'], // error: "nme"
  handler: async (_job, context) => {
    is<JobContext>(context);
    is<JobContext<'create-account'>>(context);
    is<string>(context.variables.name + context.customHeaders.domain);
    is(context.variables.salry); // error: Did you mean 'salary'
    is(context.customHeaders.domian); // error: 'domian'
    await context.complete({ account: 1, laptop: { colour: 'red' } });
    await context.complete({ laptop });
    await context.complete({ acount: 1 }); // error: write 'account'
    await context.throwError({ errorCode: 'NAME_TAKEN' });
    await context.throwError({ errorCode: 'NAME_TAKN' }); // error: Did you mean '"NAME_TAKEN"'
  },
});
const type = 'charge-card';
const handler: JobHandler<typeof type> = async (_job, { variables }) => ({ paid: variables.total === 1 });
const options: JobWorkerOptions<typeof type> = { type, handler };
declare const ofAnyType: JobHandler;
client.openWorker(options);
client.openWorker({ type, handler: async () => ({ ways: ['card'] }) });
client.openWorker({ type, handler: ofAnyType });
client.openWorker({ type, handler: async (job) => (job.retries > 1 ? { paid: true } : undefined) });
client.openWorker({ type, handler: async (_job, { variables }) => ({ ...variables, paid: true }) });
client.openWorker({ type, handler: (job) => client.completeJob({ jobKey: job.key }) });
client.openWorker({ type, handler: async () => unchecked({ any: 1 }) });
client.openWorker({ type: unchecked('other'), handler: async (_job, { variables }) => ({ a: variables.b }) });
client.openWorker({ type: 'charge-crad', handler: async () => undefined }); // error: Did you mean '"charge-card"'
client.openWorker({ type, handler: async () => ({ paid: 'yes' }) }); // error: 'paid' are incompatible
client.openWorker({ type, handler: async () => ({ payd: true }) }); // error: payd
client.openWorker({ type, handler: async (_job) => ({ paid: true, extra: 1 }) }); // error: Grevy.Variables
is<JobWorker>(new JobWorker(client, options));
new JobWorker(client, { type, handler: (_job, { complete }) => complete({ payd: true }) }); // error: 'payd'
client.openWorker({
  type,
  input: z.object({ due: z.coerce.date() }),
  output: v.object({ receipt: v.number(), way: v.picklist(['card', 'cash']) }),
  fetchVariables: ['due'],
  handler: async (_job, { variables, complete }) => {
    await complete({ receipt: '1', way: 'cash' }); // error: 'number'
    return { receipt: variables.due.getTime(), way: 'card' };
  },
});
client.openWorker({ type, output: z.object({ paid: z.boolean().optional() }), handler: async () => ({}) });
client.openWorker({ type, output: z.object({ paid: z.string() }), handler: async () => undefined }); // error: paid

const engine = await TestEngine.start();
const hire = await engine.start('hire', ann, { at: ['approve'] });
is<ProcessInstance>(hire);
is<number>(hire.variables.salary);
expect(await engine.start(unchecked('other'), { any: 1 })).toWaitAt('anywhere');
await engine.start('ordr'); // error: "ordr"
await engine.start('hire'); // error: Expected 2-3 arguments
await engine.tenant('a').start('order', { totl: 1 }); // error: write 'total'
await engine.start('order', {}, { until: ['approve'] }); // error: "approve"
await engine.publish('contract-signed', { variables: { on: 1 } }); // error: 'on'
await engine.broadcast('freeze'); // error: "freeze"
engine.jobs(type).complete((job) => ({ paid: job.variables.total === 1 }));
engine.jobs(type).complete(() => ({ ways: ['card'] }));
engine.jobs(type).complete(unchecked({ any: 1 }));
engine.jobs(unchecked('other')).complete({ any: 1 });
is<StandIn<typeof type>>(engine.jobs(type).keep());
engine.jobs('charge'); // error: "charge"
engine.jobs(type).fail().complete({ payd: true }); // error: 'payd'
engine.jobs(type).complete(() => ({ paid: true, extra: 1 })); // error: Grevy.Variables
engine.jobs('create-account').throwError('TAKEN'); // error: "TAKEN"
await engine.jobAt('create').throwError('NAME_TAKEN');
await engine.jobAt('approve').complete({ approved: true });
await engine.jobAt('approve').complete({ approved: 1 }); // error: 'boolean'
await engine.jobAt('charge').complete({ account: 1 }); // error: 'account'
engine.timerAt('nowhere'); // error: "nowhere"
await engine.userTasks.complete(engine.userTasks.at('approve'), { approved: true });
await engine.userTasks.complete('approve', { aproved: true }); // error: write 'approved'
await engine.userTasks.claim('create', 'ann'); // error: "create"
expect(hire).toHavePassed('applied', 'to-approve');
expect(hire).toHaveVariable('salary', expect.any(Number));
expect(hire).toHaveVariable(unchecked('other'), 1);
expect(hire).not.toWaitAt('charge'); // error: "charge"
expect(engine.instances('hire')[0]).toHaveUserTask('charge'); // error: "charge"
expect(hire.called[0]).toWaitAt('nowhere'); // error: "nowhere"
expect(hire).toHaveVariable('salry'); // error: "salry"
expect(hire).toHaveVariable('salary', '1'); // error: number
expect(hire).toHaveIncident({ elementId: 'nowhere' }); // error: "nowhere"
expect(hire).toHaveCalled('ordr'); // error: "ordr"
assertThat(hire).hasVariable('salary', 1).waitsAt('charge'); // error: "charge"
await engine.setJobPolicy({ jobType: type, processDefinitionId: 'order', elementId: 'charge' });
await engine.setJobPolicy({ jobType: 'charge', paused: true }); // error: "charge"
