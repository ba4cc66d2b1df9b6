/** The simulation finds replicas that have read the same and are not alike. */
import { MemoryCheckpoints } from '@grevy/store';
import { expect, test } from 'vitest';
import { ReplicaStates } from '../src/replica-states.js';

async function replica(position: number, entities: Record<string, string>, keyCounter = 7) {
  const checkpoints = new MemoryCheckpoints();
  const next = checkpoints.begin();
  const changes = Object.entries(entities).map(([key, text]) => ({ key, bytes: Buffer.from(text) }));
  await next.write('jobs', changes);
  await next.commit(position, Buffer.from(JSON.stringify({ keyCounter })));
  return checkpoints;
}

test('given replicas at one position with the same state, then they are compared and alike', async () => {
  const states = new ReplicaStates();
  const all = await Promise.all(
    [
      { a: '1', b: '2' },
      { b: '2', a: '1' },
    ].map((each) => replica(5, each)),
  );
  const [one] = all;
  if (one === undefined) throw new Error('There is none.');

  states.compare(1, one, [...all, await replica(6, { a: '3' })]);

  expect(states.compared).toBe(1);
});

test.each([
  ['another value', { a: '1', b: '3' }, 7, 'b of table jobs'],
  ['one entity less', { a: '1' }, 7, 'b of table jobs'],
  ['one entity more', { a: '1', b: '2', c: '3' }, 7, 'c of table jobs'],
  ['another key counter', { a: '1', b: '2' }, 8, '{"keyCounter":7} and {"keyCounter":8}'],
])('given a replica with %s, then the difference is named', async (_, entities, keyCounter, difference) => {
  const one = await replica(5, { a: '1', b: '2' });
  const other = await replica(5, entities, keyCounter);

  expect(() => new ReplicaStates().compare(2, one, [other])).toThrow(
    `Two replicas of partition 2 differ at position 5: ${difference}.`,
  );
});
