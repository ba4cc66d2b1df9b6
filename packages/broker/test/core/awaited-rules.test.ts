// A leader processes nothing before it has the rules of its installation, and partition 1 stores them (ADR 340).
import { NO_KEY } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { SteppedPartitions } from './stepped-partitions.js';

const MODEL = 'process p\n s: startEvent\n t: userTask\n f: s -> t';
const LISTENERS = [{ id: 'audit', type: 'audit', eventTypes: ['all'] }];

it('keeps listeners and unique business IDs on a leader whose own settings lack them', () => {
  const settings = { awaitsRules: false };
  const partitions = new SteppedPartitions(MODEL, { settings });
  const rules = { enforcesUniqueBusinessIds: true, globalListeners: LISTENERS };
  const create = () =>
    partitions.offer('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, { bpmnProcessId: 'p', businessId: 'a' });
  const outcomes = () =>
    partitions.records
      .filter(
        ({ valueType, recordType }) =>
          /^(PROCESS_INSTANCE_CREATION|GLOBAL_LISTENER_BATCH)$/.test(valueType) && recordType !== 'COMMAND',
      )
      .map(({ intent, rejectionType }) => (rejectionType === 'NULL_VAL' ? intent : rejectionType));
  partitions.cores[0].followRules(rules);
  create();
  partitions.rest();

  settings.awaitsRules = true;
  partitions.restart();
  create();
  partitions.rest();
  expect(outcomes()).toEqual(['CONFIGURED', 'CREATED']);

  partitions.cores[0].followRules(rules);
  partitions.rest();
  expect(outcomes()).toEqual(['CONFIGURED', 'CREATED', 'ALREADY_EXISTS']);
});

it('stores a version only on top of the one before, and has it after a replay', () => {
  const partitions = new SteppedPartitions(MODEL);
  for (const [version, id] of [
    [1, 'first'],
    [1, 'rival'],
    [3, 'early'],
    [2, 'second'],
    [2, 'late'],
  ])
    partitions.offer('RULES', 'STORE', NO_KEY, { version, id });
  partitions.rest();
  partitions.restart();

  expect(partitions.records.filter(({ intent }) => intent === 'STORED').map(({ value }) => value.id)).toEqual(
    ['first', 'second'],
  );
  expect(partitions.cores[0].engine.state.rules.value).toMatchObject({ version: 2, id: 'second' });
});
