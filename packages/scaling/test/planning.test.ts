/** The plans of requests, as golden transcripts. `npx vitest run packages/scaling -u` rewrites them. */
import { LATEST_FEATURE_LEVEL } from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { formatStep, planChange } from '../src/changes.js';
import { initialConfiguration, isRefusal } from '../src/index.js';
import { applyStep } from '../src/planning/apply-step.js';

const range = (count) => Array.from({ length: count }, (_, id) => id);
const cluster = (clusterSize, partitionsCount, replicationFactor) =>
  initialConfiguration('test', { clusterSize, partitionsCount, replicationFactor });
const add = (...ids) => ({ brokers: { add: ids, remove: [] } });
const remove = (...ids) => ({ brokers: { add: [], remove: ids } });
const force = (...ids) => ({ ...remove(...ids), isForced: true });

function plan(
  configuration,
  request,
  { up = configuration.brokers.map(({ id }) => id), differs = {}, hasExternalNats = false } = {},
) {
  const observed = up.map((brokerId) => ({
    brokerId,
    version: '8.9.0',
    featureLevel: LATEST_FEATURE_LEVEL,
    configurationVersion: configuration.version,
    replicas: [],
    ...differs[brokerId],
  }));
  const isSingleBroker = configuration.brokers.length === 1;
  return planChange({ configuration, observed, isSingleBroker, hasExternalNats, nowMs: 0 }, request);
}

function layout({ brokers, partitions, replicationFactor }) {
  const replicas = partitions.map(
    ({ id, replicas }) => `${id}: ${replicas.map(({ brokerId }) => brokerId).join(' ')}`,
  );
  return `brokers ${brokers.map(({ id }) => id).join(' ')}, factor ${replicationFactor}, partitions ${replicas.join(' | ')}`;
}

/** Each case is a title, a configuration, a request, and how the brokers are. */
function transcript(cases) {
  const texts = cases.map(([title, configuration, request, brokers]) => {
    const outcome = plan(configuration, request, brokers);
    const result = isRefusal(outcome)
      ? [`${outcome.reason}: ${outcome.message}`]
      : [...outcome.steps.map((step) => `  ${formatStep(step)}`), `after:   ${layout(outcome.expected)}`];
    return [
      `# ${title}`,
      `before:  ${layout(configuration)}`,
      `request: ${JSON.stringify(request)}`,
      ...result,
    ].join('\n');
  });
  return `${texts.join('\n\n')}\n`;
}

const three = cluster(3, 3, 3);
const withGap = plan(cluster(4, 2, 3), remove(1)).expected;
const growing = plan(three, add(3), { up: range(4) }).started;

describe('the planner', () => {
  it('plans changes', async () => {
    await expect(
      transcript([
        ['Three brokers become six', three, { brokers: { count: 6 } }, { up: range(6) }],
        ['A broker in the middle is removed', cluster(4, 2, 3), remove(1)],
        [
          'A broker is added to ids with a gap',
          withGap,
          { ...add(7), partitionCount: 3 },
          { up: [0, 2, 3, 7] },
        ],
        [
          'One broker replaces another',
          cluster(3, 2, 1),
          { brokers: { ids: [0, 2, 5] } },
          { up: [0, 1, 2, 5] },
        ],
        ['The replication factor rises', cluster(3, 2, 1), { replicationFactor: 3 }],
        ['The replication factor falls with the brokers', three, { ...remove(2), replicationFactor: 1 }],
        ['A single broker gets partitions', cluster(1, 1, 1), { partitionCount: 3 }],
        ['Nothing changes', three, { brokers: { count: 3 }, partitionCount: 3 }],
        ['A lost broker is removed', cluster(4, 4, 3), force(3), { up: range(3) }],
        ['The lost replicas are restored', plan(cluster(4, 4, 3), force(3), { up: range(3) }).expected, {}],
        [
          'An external NATS needs no majority of brokers',
          cluster(3, 3, 2),
          force(2),
          { up: [0, 1], hasExternalNats: true },
        ],
        ['A forced removal replaces a change', growing, force(2), { up: [0, 1, 3] }],
      ]),
    ).toMatchFileSnapshot('transcripts/plans.txt');
  });

  it('refuses what is not safe, and says what to do', async () => {
    await expect(
      transcript([
        ['Fewer partitions', three, { partitionCount: 2 }],
        ['Too many partitions', three, { partitionCount: 256 }],
        ['Too many brokers', three, { brokers: { count: 999_999_999 } }],
        ['More replicas than brokers', three, remove(2)],
        ['Too many replicas', cluster(7, 1, 3), { replicationFactor: 7 }],
        ['One broker left', three, { ...remove(1, 2), replicationFactor: 1 }],
        ['An unknown broker', three, remove(5)],
        ['Added and removed', three, { brokers: { add: [2], remove: [2] } }],
        ['A second broker for a single one', cluster(1, 1, 1), add(1)],
        ['New brokers are not started', three, { brokers: { count: 6 } }, { up: range(4) }],
        ['A broker is down', three, { partitionCount: 4 }, { up: [0, 2] }],
        ['Force for a broker that is up', three, force(2)],
        ['Force with more than a removal', three, { ...force(2), partitionCount: 4 }, { up: [0, 1] }],
        ['Force leaves a broker that is down', cluster(5, 1, 5), force(4), { up: range(3) }],
        ['A partition has lost its majority', cluster(5, 1, 3), force(1, 2), { up: [0, 3, 4] }],
        ['The voters have lost their majority', cluster(4, 1, 1), force(2, 3), { up: [0, 1] }],
        [
          'An external NATS, and no replica left',
          cluster(3, 3, 1),
          force(2),
          { up: [0, 1], hasExternalNats: true },
        ],
        ['A second change', growing, { partitionCount: 4 }],
        ['Force without a removal replaces no change', growing, { isForced: true }],
        [
          'An unfinished upgrade',
          three,
          {},
          { differs: { 1: { featureLevel: LATEST_FEATURE_LEVEL - 1 }, 2: { featureLevel: 2 } } },
        ],
        ['Different versions', three, {}, { differs: { 2: { version: '8.9.1' } } }],
      ]),
    ).toMatchFileSnapshot('transcripts/refusals.txt');
  });

  it(
    'never leaves a partition with fewer replicas than before and after, and plans nothing when it is repeated',
    { tags: 'long' },
    () => {
      const shapes = [2, 3, 5, 11].flatMap((size) =>
        [1, 3, 5].filter((f) => f <= size).map((f) => [size, f]),
      );
      for (const [size, factor] of shapes) {
        for (const [count, replicationFactor] of shapes) {
          const request = { brokers: { count }, replicationFactor };
          const { started, steps, expected } = plan(cluster(size, 4, factor), request, { up: range(11) });
          let configuration = started;
          let fewest = factor;
          for (const step of steps) {
            configuration = applyStep(configuration, step);
            fewest = Math.min(
              fewest,
              ...configuration.partitions.map(({ placement }) => placement.brokerIds.length),
            );
          }
          expect(fewest).toBe(Math.min(factor, replicationFactor));
          expect(layout(expected)).toBe(layout(cluster(count, 4, replicationFactor)));
          expect(plan(expected, request).steps).toEqual([]);
        }
      }
    },
  );
});
