// The thread of `overload.mjs` that sends starts on a schedule and repeats none. A message sets their rate, and gets the counts so far.
import { parentPort, workerData } from 'node:worker_threads';
import { GrevyClient } from '@grevy/client';
import { MODELS } from './models.mjs';

const TICK_MS = 10;
const { address, model } = workerData;
const client = new GrevyClient({ address, retry: false });
const counts = {};
const count = (outcome) => (counts[outcome] = (counts[outcome] ?? 0) + 1);
let timer;

function start() {
  count('sent');
  const variables = MODELS[model].variablesOf();
  client.createProcessInstance({ bpmnProcessId: model, version: -1, variables }).then(
    () => count('accepted'),
    ({ code }) => count(code),
  );
}

parentPort.on('message', (perSecond) => {
  const sinceMs = performance.now();
  let sent = 0;
  clearInterval(timer);
  timer = setInterval(() => {
    for (const due = ((performance.now() - sinceMs) * perSecond) / 1_000; sent < due; sent += 1) start();
  }, TICK_MS);
  parentPort.postMessage(counts);
});
