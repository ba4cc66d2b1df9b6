import { expect, test } from 'vitest';
import { repairVerdict } from '../../src/integrity/repair-verdict.js';
import { hasLostMessages } from '../../src/integrity/replica-states.js';

const INTACT = {
  states: {},
  isHealthy: true,
  hasPendingRepairs: false,
  verified: { isIntact: true, lastSequence: 10 },
};
const DAMAGED = { ...INTACT, hasPendingRepairs: true, verified: { isIntact: false, lastSequence: 10 } };
const LEADS = { states: { log: { isLeader: true } } };
const PEERS = {
  intact: INTACT,
  'the leader': { ...INTACT, ...LEADS },
  damaged: DAMAGED,
  'a damaged leader': { ...DAMAGED, ...LEADS },
  behind: { ...INTACT, isHealthy: false, verified: { isIntact: true, lastSequence: 9 } },
  empty: { ...INTACT, verified: { isIntact: true, lastSequence: 0 } },
  'partly checked': { ...INTACT, verified: { ...INTACT.verified, unchecked: 'older-blocks' } },
  unverified: { ...INTACT, verified: { ...INTACT.verified, unchecked: 'all' } },
  'no replica': { ...INTACT, verified: undefined },
};

test.each([
  ['the leader', 'intact', 'rebuild', 'rebuild'],
  ['intact', 'no replica', 'rebuild', 'rebuild'],
  ['intact', 'down', 'rebuild', 'wait'],
  ['intact', 'behind', 'rebuild', 'wait'],
  ['intact', 'damaged', 'rebuild', 'rebuild'],
  ['damaged', 'intact', 'rebuild', 'wait'],
  ['intact', 'a damaged leader', 'wait', 'wait'],
  ['damaged', 'down', 'wait', 'wait'],
  ['damaged', 'behind', 'wait', 'wait'],
  ['damaged', 'a damaged leader', 'keep', 'keep'],
  ['partly checked', 'damaged', 'verify-more', 'verify-more'],
  ['intact', 'partly checked', 'verify-more', 'verify-more'],
  ['unverified', 'damaged', 'wait', 'wait'],
  ['unverified', 'intact', 'rebuild', 'rebuild'],
  ['empty', 'no replica', 'keep', 'keep'],
])('broker 0 is %s and broker 2 is %s: %s in quarantine, otherwise %s', (first, second, ...expected) => {
  const reports = [first, second].flatMap((peer, index) =>
    peer in PEERS ? [{ ...PEERS[peer], nodeId: 2 * index }] : [],
  );
  const peers = { reports, silentNodeIds: second === 'down' ? [2] : [] };
  const own = { name: 'log', nodeId: 1, committedSequence: 10 };

  expect([true, false].map((isQuarantined) => repairVerdict({ ...own, isQuarantined }, peers).kind)).toEqual(
    expected,
  );
});

test('a broker that cannot verify its own files moves none', () => {
  const own = { name: 'log', nodeId: 1, committedSequence: undefined, isQuarantined: true };

  expect(repairVerdict(own, { reports: [INTACT], silentNodeIds: [] }).reason).toContain(
    'broker 1 cannot verify',
  );
});

test.each([
  ['has more messages', { messages: 7 }, true],
  ['has more, and has appended since', { messages: 12, lastSequence: 15, minIndex: 25 }, true],
  ['has only appended since', { messages: 11, lastSequence: 15, minIndex: 25 }, false],
  ['has fewer', { messages: 5 }, false],
  ['has not applied a deletion yet', { messages: 7, minIndex: 19 }, false],
  ['is being filled', { messages: 2, lastSequence: 2 }, false],
  ['is in another Raft group', { messages: 7, group: 'old' }, false],
])('whether a replica has lost messages, if a peer %s', (_, difference, expected) => {
  const own = { group: 'group', lastSequence: 10, messages: 6, minIndex: 20, maxIndex: 20 };
  expect(hasLostMessages(own, { ...own, ...difference })).toBe(expected);
});
