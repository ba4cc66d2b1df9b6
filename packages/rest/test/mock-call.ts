// A call in virtual time, whose read model and commands are mocks.
import { FULL_ACCESS } from '@grevy/protocol';
import { drive, VirtualRuntime } from '@grevy/runtime';
import { vi } from 'vitest';
import { problemOf } from '../src/problem.js';

export function mockCall({
  readModel = {},
  send = async () => ({}),
  access = FULL_ACCESS,
  gateway = {},
  documents = {},
}) {
  const runtime = new VirtualRuntime();
  const call = {
    access,
    services: { readModel, runtime, documents, server: {}, gateway: { runtime, ...gateway } },
    send: vi.fn((_command, request) => send(request)),
    readModel: async () => readModel,
    currentReadModel: async () => readModel,
    ask: async (name, query) => readModel.ask(name, query, access),
    withAllPermissions: () => ({ ...call, access: FULL_ACCESS }),
    reachedBy: async () => true,
  };
  /** Resolves to the result, or to the status and the detail of the problem. */
  const outcomeOf = (result: Promise<unknown>) =>
    drive(runtime, result).catch((error) => `${problemOf(error).status} ${problemOf(error).message}`);
  return { call, outcomeOf };
}
