// The gateway that is measured, in a process of its own. The argument is its HTTP/2: `own` or `platform`.
import { DEFAULT_CONNECTION_SETTINGS, startGateway } from '../../packages/gateway/dist/index.js';
import { cpuTimer } from '../harness/cpu-time.mjs';
import { AnsweringBus } from './answering-bus.mjs';

const cpuMs = cpuTimer();
const bus = new AnsweringBus();
const gateway = await startGateway({
  bus,
  host: '127.0.0.1',
  port: 0,
  settings: { connections: { ...DEFAULT_CONNECTION_SETTINGS, http2: process.argv[2] } },
});
process.send(gateway.address.port);
process.on('message', (request) => {
  if (request === 'collect') globalThis.gc();
  if (request === 'job') bus.addJob();
  process.send({ cpuMs: cpuMs(), rssBytes: process.memoryUsage.rss(), openPolls: gateway.load.openPolls });
});
process.on('disconnect', () => process.exit(0));
