/** Which voters of JetStream are removed, and when the brokers elect a leader without them. */
import { expect, test } from 'vitest';
import { metaGroupOf, rescueQuorum, strayVoters } from '../../src/admission/stray-voters.js';

const BROKERS = ['broker-0', 'broker-1', 'broker-2'];

const unknown = (peer: string) => ({
  name: `Server name unknown at this time (peerID: ${peer})`,
  peer,
  offline: true,
});
const known = (nodeId: number, offline = false) => ({
  name: `broker-${nodeId}`,
  peer: `id${nodeId}`,
  offline,
});

/** As broker 0 sees it. */
function group(replicas: object[], quorum = 3) {
  return metaGroupOf({ server_name: 'broker-0', jetstream: { meta: { replicas, quorum_needed: quorum } } });
}

test('voters beside the brokers are strays, whether or not their names are known', () => {
  const strays = strayVoters(group([known(1), known(2, true), known(3), unknown('x')]), BROKERS);

  expect(strays.map(({ peer }) => peer)).toEqual(['id3', 'x']);
});

test('nothing is removed while a voter without a name could be a broker', () => {
  expect(strayVoters(group([known(1), unknown('id2'), unknown('x')]), BROKERS)).toEqual([]);
  expect(strayVoters(metaGroupOf({ server_name: 'gateway-of-broker-0', jetstream: {} }), BROKERS)).toEqual(
    [],
  );
});

test('an election without the strays needs all brokers', () => {
  expect(
    rescueQuorum(group([known(1), known(2), unknown('x'), unknown('y'), unknown('z')], 4), BROKERS),
  ).toBe(3);
  expect(rescueQuorum(group([known(1), known(2, true), unknown('x')]), BROKERS)).toBeUndefined();
});
