// A gateway without connections and in virtual time, whose brokers accept every command unless a test gives them a script.
import { FULL_ACCESS, withScopes } from '@grevy/protocol';
import { drive, VirtualRuntime } from '@grevy/runtime';
import { ScriptedBus, topologyOf } from '@grevy/test-support/gateway/scripted-bus';
import { onTestFinished } from 'vitest';
import { openGateway } from '../src/gateway-core.js';
import { statusName } from '../src/grpc/status.js';

export const accept = (record) => ({ kind: 'accepted', record });

/** @param grants the resource IDs by permission */
export function granted(grants: Record<string, string[]>, more = {}) {
  const scopes = Object.entries(grants).map(([name, resourceIds]) => [name, { resourceIds, properties: [] }]);
  const permissions = withScopes({ kind: 'granted', grants: {}, groups: [], ...more }, scopes);
  return { access: { ...FULL_ACCESS, permissions }, gone: false };
}

export function scriptedGateway({ partitionCount = 1, ...options } = {}) {
  const [bus, runtime] = [new ScriptedBus(), new VirtualRuntime()];
  bus.setTopology(topologyOf(partitionCount));
  bus.script = accept;
  const gateway = openGateway({ bus, runtime, ...options });
  onTestFinished(() => drive(runtime, gateway.close(0)));
  /** Resolves to `done`, or to the status and the message of the failure. */
  const outcomeOf = (call: () => unknown) =>
    drive(runtime, (async () => call())()).then(
      () => 'done',
      ({ code, message }) => `${statusName(code)}: ${message}`,
    );
  const execute = (command, request, caller = { access: FULL_ACCESS, gone: false }) =>
    outcomeOf(() => command.execute(request, caller, gateway.services));
  return { bus, runtime, gateway, outcomeOf, execute };
}
