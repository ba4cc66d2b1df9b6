// Client and worker of one Grevy, in a process of their own: both its library and its server are of the commit compared.
// Arguments: the module of its client, the server's address.
import { deployManyTasks, runManyTasks } from '../end-to-end/many-tasks.mjs';
import { deploy, runInstances, runSteadily } from '../end-to-end/workload.mjs';

const [module, address] = process.argv.slice(2);
const { GrevyClient } = await import(module);
let client;

const TASKS = {
  /** From here to the first instance that has ended. */
  async first() {
    client = new GrevyClient({ address });
    await deploy(client);
    await runInstances(client, 1, 1);
  },
  run: ({ count, inFlight, variables }) =>
    runInstances(client, count, inFlight, { variables, stream: true }).then(({ seconds }) => seconds),
  steady: ({ count, intervalMs }) => runSteadily(client, count, intervalMs, { stream: true }),
  deployManyTasks: () => deployManyTasks(client),
  manyTasks: ({ process: id, ...options }) => runManyTasks(client, id, options),
  close: () => client.close(),
};

process.on('message', ({ task, ...settings }) => {
  TASKS[task](settings).then(
    (result) => {
      const { user, system } = process.cpuUsage();
      process.send({ result, cpuMs: (user + system) / 1_000 });
      if (task === 'close') process.disconnect();
    },
    (error) => {
      console.error(error);
      process.exit(1);
    },
  );
});
process.on('disconnect', () => process.exit(0));
process.send('ready');
