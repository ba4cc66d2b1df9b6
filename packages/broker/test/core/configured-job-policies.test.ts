// A start applies what was edited in the settings, and leaves the changes of operators alone (spec 38 §1).
import { NO_KEY } from '@grevy/protocol';
import { seededRandom } from '@grevy/runtime';
import { expect, it, onTestFinished } from 'vitest';
import { ReplicatedCluster } from './replicated-cluster.js';

const CHARGE = { jobType: 'charge', maxActive: 5, maxTimeouts: 2 };

function configuredCluster() {
  const random = seededRandom(1);
  const roll = (below: number) => Math.floor(random() * below);
  const cluster = new ReplicatedCluster(3, roll, undefined, undefined, { jobPolicies: [CHARGE] });
  onTestFinished(() => expect(cluster.partitions.flatMap(({ differences }) => differences)).toEqual([]));
  cluster.deliver();
  return {
    cluster,
    expectPolicies(...policies: object[]) {
      cluster.deliver();
      for (const { state } of cluster.partitions)
        expect([...state.jobPolicies.all()].map(({ value }) => value)).toMatchObject(policies);
    },
    restartWith(...jobPolicies: object[]) {
      cluster.deliver();
      cluster.settings = { jobPolicies };
      // The first new leader is the follower that has started with the earlier settings.
      for (const partition of [...cluster.partitions, ...cluster.partitions]) partition.loseLeader();
      cluster.pass(30_000);
    },
  };
}

it(
  'changes only the edited fields, so a pause outlasts restarts and the removal of the entry',
  { tags: 'long' },
  () => {
    const { cluster, expectPolicies, restartWith } = configuredCluster();
    expectPolicies(CHARGE);
    cluster.partition(1).send('JOB_POLICY', 'SET', NO_KEY, { ...CHARGE, maxActive: 1, paused: true });
    restartWith(CHARGE);
    expectPolicies({ maxActive: 1, maxTimeouts: 2, paused: true });
    expect(cluster.partition(1).records.filter(({ intent }) => intent === 'CONFIGURE')).toHaveLength(1);
    restartWith({ ...CHARGE, maxTimeouts: 3 });
    expectPolicies({ maxActive: 1, maxTimeouts: 3, paused: true });
    restartWith();
    expectPolicies({ maxActive: 0, maxTimeouts: 0, paused: true });
  },
);

it('brings a deleted policy back after a purge, but not after a restart', { tags: 'long' }, () => {
  const { cluster, expectPolicies, restartWith } = configuredCluster();
  cluster.partition(1).send('JOB_POLICY', 'DELETE', NO_KEY, CHARGE);
  restartWith(CHARGE);
  expectPolicies();
  cluster.partition(1).send('PURGE', 'PURGE', NO_KEY, {});
  expectPolicies(CHARGE);
  restartWith();
  expectPolicies();
});
