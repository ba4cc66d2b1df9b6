// The process of `unbundled-server.mjs`, which responds to each message with its CPU time.
import { tuneGarbageCollection } from '../../packages/runtime/dist/index.js';
import { startServer } from '../../packages/server/dist/index.js';
import { cpuTimer } from './cpu-time.mjs';

const settings = JSON.parse(process.argv[2]);
const quiet = () => undefined;
const complain = (fields, message) => console.error(message, fields.error ?? fields);
const logger = { trace: quiet, debug: quiet, info: quiet, warn: complain, error: complain };

const cpuMs = cpuTimer();
const server = await startServer({ host: '127.0.0.1', port: 0, managementPort: 0, logger, ...settings });
// As `grevy start` does.
tuneGarbageCollection();
process.send(server.gatewayAddress.port);
process.on('message', () => process.send({ cpuMs: cpuMs() }));
process.on('disconnect', () => server.stop().then(() => process.exit(0)));
