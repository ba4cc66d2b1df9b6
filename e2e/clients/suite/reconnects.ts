// The server dies, or is stopped, under the client's worker and comes back at the same address: the worker goes on by
// itself, all jobs get done, and none is completed twice.
import { expect, it, type TestContext } from 'vitest';
import type { ClientDefinition } from '@grevy/test-support/clients/client';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { Scene } from './scene.js';

const KILLS = Number(process.env['GREVY_CLIENT_KILLS'] ?? 1);
const INSTANCES_PER_ROUND = 10;
/** Short, so that the jobs that a dead server's worker had in hand come back soon. */
const LEASE_MS = 3_000;
const PATIENCE_MS = 80_000 + 20_000 * KILLS;

export function reconnectTests(definition: ClientDefinition): void {
  const works = async (stream: boolean, onTestFinished: TestContext['onTestFinished']): Promise<void> => {
    const scene = await Scene.open(definition, true);
    onTestFinished(() => scene.close());
    const type = await scene.deployed(chargeProcess);
    const worker = await scene.client.openWorker({
      type,
      name: 'ada',
      outcome: { complete: { receipt: 'R-9' } },
      stream,
      timeoutMs: LEASE_MS,
    });
    const instances: string[] = [];
    const startInstances = async (): Promise<void> => {
      for (let count = 0; count < INSTANCES_PER_ROUND; count += 1) instances.push(await scene.started(type));
    };
    for (const end of [...Array.from({ length: KILLS }, () => 'kill' as const), 'stop' as const]) {
      // The worker is at work when the server ends, and new jobs wait when it is back.
      const before = (await jobCompletions(scene, 0)).length;
      await startInstances();
      await jobCompletions(scene, before + 1);
      await startInstances();
      await scene.restart(end);
    }
    await startInstances();

    const completions = await jobCompletions(scene, instances.length);
    expect(completions, 'every job is completed once').toHaveLength(instances.length);
    expect(new Set(completions).size).toBe(instances.length);
    for (const instance of instances) await scene.ended(instance, 'ELEMENT_COMPLETED');
    await worker.close();
  };

  it('a polling worker goes on', ({ onTestFinished }) => works(false, onTestFinished), PATIENCE_MS + 30_000);
  if (definition.features.includes('streams and polls')) {
    it(
      'a streaming worker goes on',
      ({ onTestFinished }) => works(true, onTestFinished),
      PATIENCE_MS + 30_000,
    );
  }
}

/** The keys of all jobs that were completed, once there are at least that many. */
async function jobCompletions(scene: Scene, count: number): Promise<readonly string[]> {
  const end = Date.now() + PATIENCE_MS;
  for (;;) {
    const keys = (await scene.records())
      .filter(({ valueType, intent }) => valueType === 'JOB' && intent === 'COMPLETED')
      .map(({ key }) => key);
    if (keys.length >= count || Date.now() > end) return keys;
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
}
