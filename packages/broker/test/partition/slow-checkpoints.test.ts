// The state in memory stays bounded when a bulk is faster than the checkpoints.
import { MemoryCheckpoints } from '@grevy/store';
import { settled } from '@grevy/test-support/broker/manual-clock';
import { PartitionFixture } from '@grevy/test-support/broker/partition-fixture';
import { expect, it, vi } from 'vitest';

const MEGABYTE = 2 ** 20;

/** The tests set the size of the state, which spares them a real bulk. */
async function leader() {
  const checkpoints = new MemoryCheckpoints();
  const fixture = await PartitionFixture.open({ checkpoints });
  await fixture.deploy();
  const hotBytes = vi.spyOn(fixture.partition.engine.state.tables, 'hotBytes', 'get');
  const growTo = async (megabytes: number) => {
    hotBytes.mockReturnValue(megabytes * MEGABYTE);
    await fixture.create();
    await settled();
  };
  return { checkpoints, fixture, growTo };
}

it.each(['resolve', 'reject'])(
  'commands wait for a checkpoint that is behind, until its commit has ended: %s',
  async (outcome) => {
    const { checkpoints, fixture, growTo } = await leader();
    let end;
    const commit = () => new Promise((resolve, reject) => (end = { resolve, reject }));
    checkpoints.begin = () => ({ write() {}, abort() {}, commit });
    for (const megabytes of [40, 60, 80]) await growTo(megabytes);

    const waiting = fixture.create();
    await vi.waitUntil(() => end, 20_000);
    await settled();
    expect(fixture.partition.engine.state.jobs.size).toBe(3);

    vi.spyOn(fixture.partition.engine.state.tables, 'evict').mockReturnValue([]);
    end[outcome]();
    expect(await waiting).toMatchObject({ kind: 'accepted' });
  },
);

it('the rewrite of an erasure pass puts checkpoints off only up to a limit', async () => {
  const { checkpoints, growTo } = await leader();
  checkpoints.isRewriting = true;
  const begin = vi.spyOn(checkpoints, 'begin');

  await growTo(100);
  expect(begin).not.toHaveBeenCalled();
  await growTo(200);
  expect(begin).toHaveBeenCalledOnce();
});
