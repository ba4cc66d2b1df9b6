// What exporting costs processing. Two servers work in turn, one of which exports to a search server that answers at once.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Contender, INSTANCES, inTurn, TURNS } from '../end-to-end/in-turn.mjs';
import { machine, print } from '../machine.mjs';
import { startTarget } from './target.mjs';

const directory = mkdtempSync(join(tmpdir(), 'grevy-bench-'));
const module = import.meta.resolve('../../packages/exporters/opensearch/dist/index.js');

const target = await startTarget();
try {
  const without = await Contender.start({ dataDirectory: join(directory, 'without') });
  const exporting = await Contender.start({
    dataDirectory: join(directory, 'exporting'),
    exporters: [{ id: 'search', module, args: { url: target.url } }],
  });
  const compared = await inTurn(without, exporting);
  await Promise.all([without.stop(), exporting.stop()]);
  print({
    benchmark: 'processing while exporting',
    machine: machine(),
    instancesPerTurn: INSTANCES,
    turns: TURNS,
    without: without.figures,
    exporting: exporting.figures,
    ...compared,
  });
} finally {
  target.stop();
  rmSync(directory, { recursive: true, force: true });
}
