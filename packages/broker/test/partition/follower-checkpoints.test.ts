// A replica that follows takes checkpoints of its own, so that its next start reads little.
import { MemoryCheckpoints } from '@grevy/store';
import { describe, expect, it } from 'vitest';
import type { PartitionFollower } from '../../src/partition/partition-follower.js';
import { PartitionFixture } from '@grevy/test-support/broker/partition-fixture';

/** Applies everything that the log has now. @returns how many batches that were */
async function catchUp(follower: PartitionFollower, { log }: PartitionFixture): Promise<number> {
  let count = 0;
  if (follower.cursor.entry === log.end.entry) return count;
  for await (const batch of log.follow(follower.cursor, new AbortController().signal)) {
    follower.apply(batch);
    count += 1;
    if (batch.cursor.entry >= log.end.entry) break;
  }
  return count;
}

describe('checkpoints of a follower', () => {
  it('given a follower that was closed, when it starts again, then it reads only what is new', async () => {
    const fixture = await PartitionFixture.open();
    const checkpoints = new MemoryCheckpoints();
    await fixture.deploy();
    await fixture.create();
    const before = await fixture.follower(checkpoints);
    expect(await catchUp(before, fixture)).toBeGreaterThan(1);

    await before.close();
    const after = await fixture.follower(checkpoints);

    expect(after.position).toBe(fixture.log.end.position);
    // The batch of the last command has its results as well.
    expect(await catchUp(after, fixture)).toBeLessThanOrEqual(1);
  });

  it('given one that takes a checkpoint, when it leads at once, then the next one has the work of both roles', async () => {
    const fixture = await PartitionFixture.open();
    const checkpoints = new MemoryCheckpoints();
    await fixture.deploy();
    await fixture.create();
    const follower = await fixture.follower(checkpoints);
    await catchUp(follower, fixture);

    const taking = follower.checkpoint();
    const leadership = await fixture.log.lead(follower.cursor);
    if (leadership.kind !== 'leading') throw new Error('Nobody else leads.');
    const partition = follower.lead(leadership.writer);
    await taking;
    expect(partition.engine.state.jobs.size).toBe(1);
    await partition.close();

    expect(fixture.failures).toEqual([]);
    const next = await fixture.follower(checkpoints);
    expect(next.position).toBe(fixture.log.end.position);
  });
});
