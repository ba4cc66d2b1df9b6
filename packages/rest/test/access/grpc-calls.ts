// Makes every gRPC call, so that a new one needs no new test.
import { RPC_NAMES } from '@grevy/gateway';
import { status } from '@grpc/grpc-js';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { NEUTRAL } from './route-requests.js';
import { quickProcess, type Known } from './tenant-scene.js';

/** Makes every gRPC call with one message that has the fields of all; each call takes those that it knows. */
export async function callAll(
  gatewayAddress: string,
  headersFor: (rpc: string) => Record<string, string>,
  known: Known,
  names: readonly string[] = RPC_NAMES,
) {
  const { businessId, ...neutral } = NEUTRAL;
  const fields = { ...neutral, ...known, variables: '{"a":1}', version: -1, requestTimeout: 0 };
  const file = { name: 'quick.bpmn', content: Buffer.from(quickProcess('quick', 'any')) };
  const message = {
    ...fields,
    request: fields,
    resources: [file],
    processes: [{ name: file.name, definition: file.content }],
    terminateInstructions: [{ ...fields, elementId: '' }],
    migrationPlan: { ...fields, mappingInstructions: [fields] },
  };
  const outcomes = [];
  for (const name of names) {
    const calls = new GatewayCalls(gatewayAddress, headersFor(name));
    // Only the assignment needs a business id. With one, a message or a completion would mean something else.
    const request = name === 'AssignProcessInstanceBusinessId' ? { ...message, businessId } : message;
    const answer =
      name === 'StreamActivatedJobs'
        ? streamedJobs(calls, message)
        : name === 'ActivateJobs'
          ? calls.collect(name, { ...message, requestTimeout: -1 })
          : calls.call(name, request);
    const { code, text } = await answer.then(
      (response) => ({ code: status.OK, text: JSON.stringify(response) }),
      (error) => ({ code: error.code as status, text: String(error.details) }),
    );
    outcomes.push({ name, code, text, request: `${name} ${JSON.stringify(fields)}` });
    calls.close();
  }
  return outcomes;
}

/** A stream that is accepted stays open, so it counts as answered once a later call on its connection is. */
async function streamedJobs(calls: GatewayCalls, message: Known): Promise<unknown> {
  const stream = calls.collect('StreamActivatedJobs', message);
  stream.catch(() => undefined);
  return Promise.race([
    stream,
    calls
      .call('Topology', {})
      .then(() => calls.call('Topology', {}))
      .then(() => []),
  ]);
}
