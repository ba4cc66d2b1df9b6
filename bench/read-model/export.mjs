// Whether an export of the history has linear cost and bounded memory: the same exports from a history of INSTANCES finished
// instances and from a quarter of it. The server runs in this process, and the client only counts lines. `cpuUsPerRow` should be
// the same for both sizes. ONLY is a regular expression for the names of the exports.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { instanceSearchOf } from '../../packages/api/dist/search/index.js';
import { ALL_PERMISSIONS } from '../../packages/protocol/dist/index.js';
import { RemoteReadModel } from '../../packages/read-model/dist/thread/remote-read-model.js';
import { startRestApi } from '../../packages/rest/dist/index.js';
import { SYSTEM_RUNTIME as runtime } from '../../packages/runtime/dist/index.js';
import { machine, print } from '../machine.mjs';
import { writeHistory } from './write-history.mjs';

const INSTANCES = Number(process.env.INSTANCES ?? 400_000);
const PERIOD = (term) => `${term}:>2000-01-01 ${term}:<2100-01-01`;
const EXPORTS = {
  instances: ['instances', ''],
  'instances with variables': ['instances', '', ['orderId', 'total']],
  'instances by start': ['instances', PERIOD('started')],
  'instances by end': ['instances', `state:completed ${PERIOD('ended')}`],
  'instances by a value': ['instances', 'var.total>0'],
  'user tasks': ['user-tasks', ''],
  'event log': ['event-log', ''],
};

async function serverOf(file) {
  const readModel = new RemoteReadModel(file, runtime);
  const quiet = () => undefined;
  const access = { tenants: { kind: 'all' }, permissions: ALL_PERMISSIONS, maskedVariables: [] };
  const api = await startRestApi({
    ...{
      host: '127.0.0.1',
      port: 0,
      mayUseOtherPort: false,
      isReadOnly: true,
      hostNames: [],
      readModel,
      runtime,
    },
    logger: { trace: quiet, debug: quiet, info: quiet, warn: console.error, error: console.error },
    server: { partitions: async () => [], disk: quiet },
    gateway: {
      settings: { maxMessageSizeBytes: 4 * 1024 * 1024, authentication: { mode: 'none' }, connections: {} },
      authenticate: async () => ({ tenants: undefined, sender: undefined }),
      tenants: { accessOf: () => access },
    },
  });
  return { port: api.address.port, close: () => api.close(0).then(() => readModel.close()) };
}

async function measure(port, [content, line, variableNames = []]) {
  const before = process.cpuUsage();
  const response = await fetch(`http://127.0.0.1:${port}/v2/grevy/history/export/${content}`, {
    method: 'POST',
    body: JSON.stringify({ ...instanceSearchOf([line]), variableNames }),
  });
  if (!response.ok) throw new Error(await response.text());
  let [rows, bytes, heapBytes] = [-1, 0, 0];
  for await (const chunk of response.body) {
    for (let at = chunk.indexOf(10); at >= 0; at = chunk.indexOf(10, at + 1)) rows += 1;
    bytes += chunk.length;
    heapBytes = Math.max(heapBytes, process.memoryUsage().heapUsed);
  }
  const { user, system } = process.cpuUsage(before);
  const megabytes = (count) => Math.round(count / 1e6);
  return {
    rows,
    megabytes: megabytes(bytes),
    cpuUsPerRow: Math.round((user + system) / rows),
    peakHeapMegabytes: megabytes(heapBytes),
  };
}

const results = {};
for (const finished of [Math.ceil(INSTANCES / 4), INSTANCES]) {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-export-'));
  const file = join(directory, 'read-model.db');
  const running = Math.ceil(finished / 100);
  writeHistory(file, {
    finished,
    running,
    definitions: 100,
    elementsOfLargest: Math.ceil(finished / 10),
    callDepth: 50,
  });
  const server = await serverOf(file);
  for (const [name, request] of Object.entries(EXPORTS)) {
    if (new RegExp(process.env.ONLY ?? '').test(name))
      (results[name] ??= {})[finished] = await measure(server.port, request);
  }
  await server.close();
  rmSync(directory, { recursive: true });
}
print({ benchmark: 'history-export', exports: results, machine: machine() });
