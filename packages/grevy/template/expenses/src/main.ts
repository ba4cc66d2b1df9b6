import { GrevyClient } from 'grevy/client';
import { Payroll } from './payroll.js';
import { openWorkers } from './workers.js';

// The address and the password come from ZEEBE_ADDRESS and CAMUNDA_BASIC_AUTH_USERNAME and _PASSWORD.
const client = new GrevyClient();

// The application only needs the role `worker`, because `npm run dev` and `npm run deploy` deploy the models.
openWorkers(client, new Payroll());
console.log('The workers are waiting for jobs. Ctrl-C stops them.');

// Closing lets the jobs that have begun finish.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => void client.close());
