import { GrevyClient, readModelFiles } from 'grevy/client';
import { Shop } from './shop.js';
import { openWorkers } from './workers.js';

// It connects to ZEEBE_ADDRESS, or else to the server on this machine.
const client = new GrevyClient();

await client.deployResource({ resources: await readModelFiles('models') });
openWorkers(client, new Shop({ tea: 1000, coffee: 0 }));
console.log('The shop is open. Ctrl-C closes it.');

for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => void client.close());
