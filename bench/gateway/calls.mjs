// The CPU time of a call in the client and in the gateway, with our HTTP/2 and with `node:http2` (ADR 29). The brokers respond at once.
import { GrevyClient } from '@grevy/client';
import { cpuTimer } from '../harness/cpu-time.mjs';
import { forkServer } from '../harness/forked-server.mjs';
import { halfAKilobyte } from '../harness/random-values.mjs';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { median, round } from '../harness/statistics.mjs';
import { repeat } from '../harness/workload.mjs';

const variables = halfAKilobyte();
const CALLS = sizeOf('CALLS', 20_000);
const ROUNDS = sizeOf('ROUNDS', 5);
const IN_FLIGHT = 256;

const CASES = {
  CreateProcessInstance: (client) =>
    client.createProcessInstance({ bpmnProcessId: 'order', version: -1, variables }),
  CompleteJob: (client) => client.completeJob({ jobKey: '2251799813685250', variables: '{"done":true}' }),
};

async function measure(gateway, call) {
  await repeat(CALLS / 2, IN_FLIGHT, call);
  const [ofClient, ofGateway] = [[], []];
  while (ofClient.length < ROUNDS) {
    const before = await gateway.usage();
    const cpuMs = cpuTimer();
    await repeat(CALLS, IN_FLIGHT, call);
    ofClient.push(cpuMs());
    ofGateway.push((await gateway.usage()).cpuMs - before.cpuMs);
  }
  const perCall = (rounds) => round((median(rounds) * 1_000) / CALLS, 1);
  return { client: perCall(ofClient), gateway: perCall(ofGateway) };
}

const cpuMicrosecondsPerCall = {};
for (const http2 of ['own', 'platform']) {
  const gateway = await forkServer(new URL('server.mjs', import.meta.url), [http2], []);
  const client = new GrevyClient({ address: gateway.address, http2, requestTimeoutMs: 600_000 });
  for (const [name, call] of Object.entries(CASES))
    (cpuMicrosecondsPerCall[name] ??= {})[http2] = await measure(gateway, () => call(client));
  await client.close();
  await gateway.stop();
}
print({ calls: CALLS, inFlight: IN_FLIGHT, rounds: ROUNDS, cpuMicrosecondsPerCall });
