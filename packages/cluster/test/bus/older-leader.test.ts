// A broker of an older version cannot decode what is new, and would lose the whole packet with it.
import {
  DEFAULT_TENANT_ID,
  FEATURE_LEVELS,
  LATEST_FEATURE_LEVEL,
  makeKey,
  upgradeNotFinished,
  VALUE_TYPES,
} from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { expect, it } from 'vitest';
import { clusteredGateway } from '../../src/clustered-gateway.js';
import { encodeHeartbeat } from '../../src/roles/node-heartbeat.js';

/** A gateway whose only partition is led by a broker that announces this level, from `connect` on. */
function clusterOf(featureLevel) {
  const listeners = new Map();
  const runtime = new VirtualRuntime();
  const channel = {
    publish: () => undefined,
    request: () => Promise.resolve({ kind: 'nobody' }),
    subscribe: (subject, listener) => (listeners.set(subject, listener), () => undefined),
  };
  const { bus } = clusteredGateway({
    member: 'gateway',
    channel,
    runtime,
    logger: console,
  });
  const heartbeat = {
    ...{ nodeId: 0, member: 'broker', version: '8.3.13', host: 'localhost', port: 1, featureLevel },
    shape: { clusterSize: 1, partitionsCount: 1, replicationFactor: 1 },
    partitions: [{ partitionId: 1, role: 'leader', epoch: 1, entry: 0 }],
  };
  const connect = () => listeners.get('beat')({ bytes: encodeHeartbeat(heartbeat) });
  return { bus, connect };
}

function gatewayOf(featureLevel) {
  const { bus, connect } = clusterOf(featureLevel);
  connect();
  /** The outcome if the command is refused; otherwise it is on its way. */
  return (valueType, intent, fields, partitionId = 1) => {
    let outcome = 'sent';
    const value = VALUE_TYPES[valueType].value.create(fields);
    const request = { partitionId, valueType, intent, key: makeKey(1, 1), value };
    bus.submit({ ...request, authorizedTenants: [DEFAULT_TENANT_ID] }, (refusal) => (outcome = refusal));
    return outcome;
  };
}

const NEW_COMMANDS = [
  ['value type', 'CLOCK', 'RESET', {}],
  ['intent', 'JOB', 'UPDATE', {}],
  ['field', 'PROCESS_INSTANCE_CREATION', 'CREATE', { tags: ['urgent'] }],
];

it.each(NEW_COMMANDS)(
  'a command with a new %s is sent only to a leader that can read it',
  (_kind, ...command) => {
    expect(gatewayOf(FEATURE_LEVELS.ENGINE_OF_8_9 - 1)(...command)).toMatchObject({
      code: 'UPGRADE_NOT_FINISHED',
      message: expect.stringContaining('while broker 0 runs an older version'),
    });
    expect(gatewayOf(LATEST_FEATURE_LEVEL)(...command)).toBe('sent');
  },
);

it('a refusal does not call a broker old that is only down', () => {
  const upgradeBlockers = [
    { nodeId: 1, reason: 'OLDER' },
    { nodeId: 2, reason: 'UNHEARD' },
  ];
  expect(upgradeNotFinished({ upgradeBlockers }).message).toContain(
    'while broker 1 runs an older version and broker 2 is down and its version is unknown.',
  );
});

it('a command without anything new is sent to an older leader', () => {
  expect(gatewayOf(undefined)('PROCESS_INSTANCE_CREATION', 'CREATE', { bpmnProcessId: 'order' })).toBe(
    'sent',
  );
});

it('a command for a partition without a leader fails at once', () => {
  expect(gatewayOf(LATEST_FEATURE_LEVEL)('JOB', 'COMPLETE', {}, 2)).toMatchObject({
    code: 'PARTITION_LEADER_MISMATCH',
  });
});
