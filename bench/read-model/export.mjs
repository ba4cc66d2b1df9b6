// Whether an export of the history has linear cost and bounded memory: the same exports from a history of INSTANCES finished
// instances and from a quarter of it. The server runs in this process, and the client only counts lines. `cpuUsPerRow` should be
// the same for both sizes.
import { join } from 'node:path';
import { instanceSearchOf } from '../../packages/api/dist/search/index.js';
import { cpuTimer } from '../harness/cpu-time.mjs';
import { print } from '../harness/result.mjs';
import { selected, sizeOf } from '../harness/settings.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { serveHistory } from './history-server.mjs';
import { writeHistory } from './write-history.mjs';

const INSTANCES = sizeOf('INSTANCES', 400_000);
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

async function measure(url, [content, line, variableNames = []]) {
  const cpuMs = cpuTimer();
  const response = await fetch(`${url}/v2/grevy/history/export/${content}`, {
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
  const megabytes = (count) => Math.round(count / 1e6);
  return {
    rows,
    megabytes: megabytes(bytes),
    cpuUsPerRow: Math.round((cpuMs() * 1_000) / rows),
    peakHeapMegabytes: megabytes(heapBytes),
  };
}

const results = {};
for (const finished of [Math.ceil(INSTANCES / 4), INSTANCES]) {
  const directory = temporaryDirectory();
  const file = join(directory, 'read-model.db');
  const running = Math.ceil(finished / 100);
  writeHistory(file, {
    finished,
    running,
    definitions: 100,
    elementsOfLargest: Math.ceil(finished / 10),
    callDepth: 50,
  });
  const server = await serveHistory(directory);
  for (const [name, request] of selected(Object.entries(EXPORTS))) {
    (results[name] ??= {})[finished] = await measure(server.url, request);
  }
  await server.close();
}
print({ exports: results });
