// A ban outlives the partition's process.
import { MemoryCheckpoints } from '@grevy/store';
import { expect, it } from 'vitest';
import { PartitionFixture } from '@grevy/test-support/broker/partition-fixture';

it.each([
  ['the log', () => ({})],
  ['a checkpoint', () => ({ checkpoints: new MemoryCheckpoints() })],
])(
  'given a banned instance, when its partition starts from %s, then only the others go on',
  async (_, disk) => {
    const options = disk();
    const before = await PartitionFixture.open(options);
    await before.deploy();
    await Promise.all([before.create(), before.create()]);
    const [banned, other] = (await before.records()).filter((record) => record.valueType === 'JOB');
    if (banned === undefined || other === undefined) throw new Error('There are two jobs.');
    before.partition.ban(banned.value.processInstanceKey);
    await before.partition.close();

    const after = await PartitionFixture.open({ ...options, log: before.log });
    void after.send('JOB', 'COMPLETE', banned.key, {});
    await after.send('JOB', 'COMPLETE', other.key, {});

    const { elementInstances } = after.partition.engine.state;
    expect(elementInstances.has(banned.value.processInstanceKey)).toBe(true);
    expect(elementInstances.has(other.value.processInstanceKey)).toBe(false);
  },
);
