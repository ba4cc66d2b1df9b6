// Callers and workers that never retry, over gRPC and REST. Whatever a failover or a restart lets through shows in their results.
import { setTimeout as delay } from 'node:timers/promises';
import { type GrevyClient, RestTransport } from '@grevy/client';
import { expect } from 'vitest';
import { taskProcess } from '../models/task-process.js';

const PAUSE_MS = 20;
const SOON = { timeout: 60_000 };

/**
 * Runs a change under load. No start and no completion may fail, and each job has to run once, without waiting for its timeout.
 * @param clients their retries are off; the first one makes the gRPC calls, and the last one the REST calls
 * @param change gets a function that resolves when further instances have completed
 */
export async function expectUnnoticed(
  clients: readonly GrevyClient[],
  change: (progress: () => Promise<void>) => Promise<void>,
): Promise<void> {
  const [client] = clients;
  const rest = new RestTransport(clients.at(-1).settings);
  const failures: string[] = [];
  const fail = (error: unknown) => void failures.push(String(error));
  const [started, handled, completed] = [[], [], []] as string[][];
  const content = Buffer.from(taskProcess('unnoticed', [['task', 'unnoticed']]));
  await client.deployResource({ resources: [{ name: 'unnoticed.bpmn', content }] });
  const workers = [false, true].map((stream) =>
    client.openWorker({
      type: 'unnoticed',
      stream,
      timeoutMs: 600_000,
      // A stream ends with its gateway, and the worker opens another.
      onError: () => undefined,
      async handler({ key, processInstanceKey }) {
        handled.push(processInstanceKey);
        await client.completeJob({ jobKey: key }).then(() => completed.push(processInstanceKey), fail);
      },
    }),
  );
  const overGrpc = () => client.createProcessInstance({ bpmnProcessId: 'unnoticed' });
  const overRest = async () => {
    const request = {
      method: 'POST',
      path: '/process-instances',
      body: '{"processDefinitionId":"unnoticed"}',
    } as const;
    const { error, body } = await rest.send(request);
    if (error !== undefined) throw error;
    return JSON.parse(Buffer.from(body).toString());
  };
  let isChanging = true;
  const callers = [overGrpc, overRest].map(async (start) => {
    for (; isChanging; await delay(PAUSE_MS))
      await start().then(({ processInstanceKey }) => started.push(processInstanceKey), fail);
  });
  const progress = async () => {
    const { length } = started;
    await expect.poll(() => completed.length + failures.length, SOON).toBeGreaterThan(length + 20);
  };

  try {
    await progress();
    await change(progress);
    await progress();
    isChanging = false;
    await Promise.all(callers);
    expect([...new Set(failures)], `${failures.length} failed calls`).toEqual([]);
    await expect.poll(() => completed.toSorted(), SOON).toEqual(started.toSorted());
    expect(handled.toSorted()).toEqual(started.toSorted());
  } finally {
    isChanging = false;
    await Promise.all([...callers, ...workers.map((worker) => worker.close())]);
  }
}
