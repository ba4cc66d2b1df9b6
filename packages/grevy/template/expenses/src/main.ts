import { GrevyClient, readModelFiles } from 'grevy/client';
import { Payroll } from './payroll.js';
import { openWorkers } from './workers.js';

// The address and the password come from ZEEBE_ADDRESS and CAMUNDA_BASIC_AUTH_USERNAME and _PASSWORD.
const client = new GrevyClient();

try {
  // Files that have not changed get no new version.
  await client.deployResource({ resources: await readModelFiles('models') });
  console.log('The models are deployed.');
} catch (error) {
  // During `npm run dev`, the workers continue with the models that were deployed last.
  if (process.env.NODE_ENV !== 'development') throw error;
  console.error(`The models were not deployed. ${error}`);
}

openWorkers(client, new Payroll());
console.log('The workers are waiting for jobs. Ctrl-C stops them.');

// Closing lets the jobs that have begun finish.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => void client.close());
