// A gateway's copy that applies single changes equals one that is made anew, and gets only what has changed (ADR 145).
import { deepStrictEqual } from 'node:assert';
import { queryIdentities } from '@grevy/engine';
import { NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { IdentityCopy } from '../src/identity/identity-copy.js';

class Leader {
  readonly engine = new EngineDriver();
  /** In the form that a broker gives it. */
  leadership = '1700000000000/0.5';

  send(valueType: string, intent: string, fields: object) {
    return this.engine.send(valueType, intent, NO_KEY, VALUE_TYPES[valueType].value.create(fields));
  }

  changeMember(intent: string, groupId: string, entityId: string) {
    return this.send('GROUP', intent, { groupId, entityType: 'USER', entityId });
  }

  answer(query) {
    return queryIdentities(this.engine.state, this.leadership, query);
  }

  /** Brings a copy up to date, and returns it. */
  update(copy = new IdentityCopy()): IdentityCopy {
    for (let hasMore = true; hasMore;) {
      const page = this.answer(copy.nextQuery);
      copy.add(page);
      ({ hasMore } = page);
    }
    return copy;
  }
}

function leaderWithMembers(count: number): Leader {
  const leader = new Leader();
  leader.send('GROUP', 'CREATE', { groupId: 'sales' });
  for (let index = 0; index < count; index++) {
    leader.send('USER', 'CREATE', { username: `u${index}` });
    leader.changeMember('ADD_ENTITY', 'sales', `u${index}`);
  }
  return leader;
}

const membersIn = (copy: IdentityCopy) =>
  copy.version.data.memberships
    .filter(({ containerId }) => containerId === 'sales')
    .map(({ memberId }) => memberId);

it('gets only the removed member, keeps its users, and leaves the earlier version as it was', () => {
  const leader = leaderWithMembers(3);
  const copy = leader.update();
  const before = copy.version;
  leader.changeMember('REMOVE_ENTITY', 'sales', 'u1');

  expect(leader.answer(copy.nextQuery)).toMatchObject({
    entries: [],
    deletedIds: [expect.stringContaining('u1')],
  });
  expect(membersIn(leader.update(copy))).toEqual(['u0', 'u2']);
  expect(copy.version.data.users).toBe(before.data.users);
  expect(before.data.memberships).toHaveLength(copy.version.data.memberships.length + 1);
});

it('continues after a deletion between two pages', () => {
  const leader = leaderWithMembers(2);
  for (let index = 0; index < 100; index++)
    leader.send('USER', 'CREATE', { username: `large${index}`, name: 'x'.repeat(4_000) });
  const copy = new IdentityCopy();
  copy.add(leader.answer(copy.nextQuery));
  leader.changeMember('REMOVE_ENTITY', 'sales', 'u0');

  const page = leader.answer(copy.nextQuery);
  copy.add(page);

  expect([page.entries.length > 0, page.hasMore, membersIn(copy), copy.version.data.users.length]).toEqual([
    true,
    false,
    ['u1'],
    102,
  ]);
});

it('is made anew after more deletions than the leader keeps', () => {
  const leader = leaderWithMembers(600);
  const copy = leader.update();
  leader.send('GROUP', 'DELETE', { groupId: 'sales' });

  expect(leader.answer(copy.nextQuery).deletedIds).toEqual([]);
  expect(membersIn(leader.update(copy))).toEqual([]);
});

it('equals a new copy after any changes, failovers and gaps between its queries', async () => {
  const id = fc.constantFrom('a', 'b');
  const intent = fc.constantFrom('CREATE', 'CREATE', 'UPDATE', 'DELETE');
  const ownerType = fc.constantFrom('USER', 'GROUP', 'MAPPING_RULE');
  const role = fc.record({
    role: fc.constant('operator'),
    ownerType,
    ownerId: id,
    scopes: fc.constant([{ kind: 'all', id: '*' }]),
  });
  const step = fc.oneof(
    fc.tuple(fc.constant('USER'), intent, fc.record({ username: id, name: id })),
    fc.tuple(fc.constant('GROUP'), intent, fc.record({ groupId: id, name: id })),
    fc.tuple(fc.constant('MAPPING_RULE'), intent, fc.record({ mappingRuleId: id, claimValue: id })),
    fc.tuple(
      fc.constant('GROUP'),
      fc.constantFrom('ADD_ENTITY', 'ADD_ENTITY', 'REMOVE_ENTITY'),
      fc.record({ groupId: id, entityType: ownerType, entityId: id }),
    ),
    fc.tuple(fc.constant('READY_ROLE'), fc.constantFrom('GRANT', 'REVOKE'), role),
    fc.constantFrom('query', 'query', 'query', 'query', 'failover'),
  );
  await fc.assert(
    fc.property(fc.array(step, { minLength: 40, maxLength: 80 }), (steps) => {
      const [leader, copy] = [new Leader(), new IdentityCopy()];
      for (const each of [...steps, 'query']) {
        if (each === 'failover') leader.leadership += '+';
        else if (each === 'query') deepStrictEqual(leader.update(copy).version, leader.update().version);
        else leader.send(...each);
      }
    }),
    { numRuns: 30 },
  );
});
