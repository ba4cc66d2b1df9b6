// The processor time of the sweeps of retention (ADR 125), for a history of INSTANCES finished instances and a tenth as many running
// ones. An unused actor makes the sweep scan its tables to their end, which is the worst case.
import { join } from 'node:path';
import { Projection } from '../../packages/read-model/dist/projection/projection.js';
import { Cleanup } from '../../packages/read-model/dist/retention/cleanup.js';
import { InstanceTrimming } from '../../packages/read-model/dist/retention/trim-instances.js';
import { removeUnusedRows } from '../../packages/read-model/dist/retention/unused-rows.js';
import { openUnsynced } from '../../packages/read-model/dist/storage/open-database.js';
import { cpuMsDuring } from '../harness/cpu-time.mjs';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { writeHistory } from './write-history.mjs';

const INSTANCES = sizeOf('INSTANCES', 50_000);

const directory = temporaryDirectory();
const file = join(directory, 'read-model.db');

const sizes = {
  finished: INSTANCES,
  running: INSTANCES / 10,
  definitions: 50,
  elementsOfLargest: 10,
  callDepth: 2,
};
const writingMs = cpuMsDuring(() => writeHistory(file, sizes));
const database = openUnsynced(file);
const projection = new Projection(database, 1);
projection.tables.actors.idOf(0, 'unused');
const retention = { afterEndMs: 0, ofProcess: {}, whileRunningMs: 0 };
const cleanup = new Cleanup(projection, { retention, followsWallClock: true });
const passMs = (pass) =>
  cpuMsDuring(() => {
    for (const step of pass) if (step === 'removed') projection.write();
  });
const trimMs = () => passMs(new InstanceTrimming(projection, retention).pass(Date.now() + 86_400_000));

print({
  instances: INSTANCES,
  writingMs,
  idleCleanupMs: cpuMsDuring(() => cleanup.step(0, () => projection.write())),
  unusedRowsMs: passMs(removeUnusedRows(projection, retention, Date.now())),
  firstTrimMs: trimMs(),
  idleTrimMs: trimMs(),
});
database.close();
