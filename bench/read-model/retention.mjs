// How fast retention removes expired instances, how long one step keeps records waiting, and how much disk space it gives
// back. The pauses between the steps are added to the processor time. INSTANCES sets how many have expired.
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { Projection } from '../../packages/read-model/dist/projection/projection.js';
import { Cleanup } from '../../packages/read-model/dist/retention/cleanup.js';
import { openDatabase } from '../../packages/read-model/dist/storage/open-database.js';
import { cpuTimer } from '../harness/cpu-time.mjs';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { writeHistory } from './write-history.mjs';

const INSTANCES = sizeOf('INSTANCES', 50_000);

const directory = temporaryDirectory();
const file = join(directory, 'read-model.db');
const megabytes = () => Math.round(statSync(file).size / 1e5) / 10;

writeHistory(file, {
  finished: INSTANCES,
  running: 100,
  definitions: 50,
  elementsOfLargest: 10,
  callDepth: 2,
});
const megabytesBefore = megabytes();
const database = openDatabase(file);
const projection = new Projection(database, 1);
const cleanup = new Cleanup(projection, {
  retention: { afterEndMs: 0, ofProcess: {} },
  followsWallClock: true,
});

let [workMs, pausesMs, longestStepMs] = [0, 0, 0];
for (let pauseMs = 0; pauseMs < cleanup.periodMs;) {
  pausesMs += pauseMs;
  const cpuMs = cpuTimer();
  pauseMs = cleanup.step(Date.now() + 86_400_000, () => projection.write());
  const stepMs = cpuMs();
  workMs += stepMs;
  longestStepMs = Math.max(longestStepMs, stepMs);
}
const { left } = database.prepare('SELECT count(*) AS left FROM processInstances WHERE state <> 0').get();
if (left > 0) throw new Error(`Expected all finished instances to be removed, but ${left} are left`);

print({
  instances: INSTANCES,
  instancesPerSecond: Math.round((INSTANCES / (workMs + pausesMs)) * 1_000),
  microsecondsPerInstance: Math.round((workMs / INSTANCES) * 1_000),
  longestStepMs: Math.round(longestStepMs),
  megabytesBefore,
  megabytesAfter: megabytes(),
});
database.close();
