import { GrevyClient } from 'grevy/client';
import { openWorkers } from './workers.js';

// The client connects to ZEEBE_ADDRESS, or else to the server on this machine.
const client = new GrevyClient();

// The application only needs the role `worker`, because `npm run dev` and `npm run deploy` deploy the models.
openWorkers(client);
console.log('The workers are waiting for jobs. Ctrl-C stops them.');

// Closing lets the jobs that have begun finish.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => void client.close());
