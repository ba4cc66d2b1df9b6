// The memory of a server while INSTANCES instances with a variable of 100 kB each are created, and while they are completed.
import { print } from '../harness/result.mjs';
import { startServer } from '../harness/server.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { connect, deploy, insist, repeat } from '../harness/workload.mjs';

const INSTANCES = sizeOf('INSTANCES', 5_000);
const IN_FLIGHT = 16;

const server = await startServer();
const client = connect(server);
await deploy(client);
const idle = server.memory;
await repeat(INSTANCES, IN_FLIGHT, (index) => {
  const variables = { note: String(index).padEnd(100_000, 'x') };
  return insist(() => client.createProcessInstance({ bpmnProcessId: 'work', variables }));
});
const waiting = server.memory;
await new Promise((resolve) => {
  let completed = 0;
  const handler = async ({ key }) => {
    await insist(() => client.completeJob({ jobKey: key, variables: '{}' }));
    if (++completed === INSTANCES) resolve();
  };
  client.openWorker({ type: 'work', maxJobsActive: IN_FLIGHT, handler });
});
print({ instances: INSTANCES, idle, waiting, completed: server.memory });
await client.close();
await server.stop();
