// The parts of `overload.mjs` for which a server has capacity. Their client repeats no call, so every rejection is counted.
import { setTimeout as sleep } from 'node:timers/promises';
import { modelToXml } from '../../packages/simulator/dist/model-language.js';
import { sizeOf } from '../harness/settings.mjs';

const BILLS = sizeOf('BILLS', 200);
const JOBS_PER_BILL = 50;
const CALLERS = 16;
const HANDLERS = sizeOf('HANDLERS', 100);
const STARTS_PER_HANDLER = 10;
const QUIET_PER_SECOND = 15;

const oneTask = (id, options = '') =>
  `process ${id}\n start: startEvent\n task: serviceTask type=${id} ${options}\n f1: start -> task`;
const MODELS = {
  quiet: 'process quiet\n start: startEvent',
  bill: oneTask('bill', `loop.inputCollection="=for i in 1..${JOBS_PER_BILL} return i"`),
  parent: oneTask('parent'),
  child: oneTask('child'),
};

const inParallel = (count, action) => Promise.all(Array.from({ length: count }, action));

class Starts {
  counts = { accepted: 0, failed: 0 };

  constructor(client, bpmnProcessId) {
    this.send = () =>
      client.createProcessInstance({ bpmnProcessId, version: -1 }).then(
        () => (this.counts.accepted += 1),
        () => (this.counts.failed += 1),
      );
  }
}

/** Runs a worker until `start` has resolved, and as many jobs have ended as its result says. */
async function work(client, { handler, ...options }, start) {
  let ended = 0;
  const counting = () => handler().then(() => void (ended += 1));
  const worker = client.openWorker({ ...options, autoComplete: true, handler: counting });
  const jobs = await start();
  while (ended < jobs) await sleep(100);
  await worker.close();
}

/** Adds the outcomes of the quiet process to the figures of `measure`. */
export async function besideQuietProcess(client, measure) {
  const starts = new Starts(client, 'quiet');
  const sent = [];
  const timer = setInterval(() => sent.push(starts.send()), 1_000 / QUIET_PER_SECOND);
  const figures = await measure().finally(() => clearInterval(timer));
  await Promise.all(sent);
  return { ...figures, quietStarts: starts.counts };
}

async function backlogOfJobs(client) {
  const bills = new Starts(client, 'bill');
  let left = BILLS;
  await work(client, { type: 'bill', maxJobsActive: 1_000, handler: () => sleep(1_000) }, async () => {
    await inParallel(CALLERS, async () => {
      while ((left -= 1) >= 0) await bills.send();
    });
    return bills.counts.accepted * JOBS_PER_BILL;
  });
  return { bills: bills.counts };
}

/** In an application, a failed start would fail its job, and lead to an incident in the end. */
async function handlersThatStart(client) {
  const [parents, children] = [new Starts(client, 'parent'), new Starts(client, 'child')];
  const handler = () => inParallel(STARTS_PER_HANDLER, children.send);
  await inParallel(HANDLERS, parents.send);
  await work(client, { type: 'child', handler: () => sleep(0) }, async () => {
    await work(client, { type: 'parent', maxJobsActive: HANDLERS, handler }, () => parents.counts.accepted);
    return children.counts.accepted;
  });
  return { parents: parents.counts, children: children.counts };
}

export async function ordinaryLoad(client) {
  const resources = Object.entries(MODELS).map(([id, text]) => ({
    name: `${id}.bpmn`,
    content: Buffer.from(modelToXml(text)),
  }));
  await client.deployResource({ resources });
  return {
    backlogOfJobs: await besideQuietProcess(client, () => backlogOfJobs(client)),
    handlersThatStart: await handlersThatStart(client),
  };
}
