// A correction asks for its outcome only where every broker can read that request (spec 13 §9.7).
import { FULL_ACCESS } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { correctVariables } from '../src/commands/correct-variables.js';
import { UpgradeNotFinishedError } from '../src/errors.js';

const REQUEST = {
  incidentKey: 1,
  otherIncidentKeys: [],
  scopeId: '',
  refresh: [],
  variables: '{}',
  localVariables: [],
};

it.each([
  ['all brokers are upgraded', {}, true, [true], []],
  ['a broker runs 1.4', { lowerFeatureLevel: 9 }, false, [false], undefined],
  ['the cluster is unknown', undefined, true, [false], undefined],
  ['the partition has yet to raise its level', {}, false, [true, false], undefined],
])('when %s', async (_name, topology, isRaised, expectedRequests, expectedChanges) => {
  const requests = [];
  const sendByKey = async ({ valueFor }) => {
    const value = valueFor();
    requests.push(value.reportsOutcome);
    if (value.reportsOutcome && !isRaised) throw new UpgradeNotFinishedError('Finish the upgrade');
    return { value };
  };
  const services = { bus: { topology: () => topology }, commands: { sendByKey }, settings: {} };
  const changes = await correctVariables.execute(REQUEST, { access: FULL_ACCESS }, services);
  expect([requests, changes]).toEqual([expectedRequests, expectedChanges]);
});
