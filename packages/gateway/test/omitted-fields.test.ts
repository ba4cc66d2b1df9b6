// Protobuf leaves out a field that has its default value, so every call must work without each of its fields.
import { GATEWAY_CONTRACT } from '@grevy/protocol/gateway-messages/contract';
import { status } from '@grpc/grpc-js';
import protobuf from 'protobufjs';
import { expect, test } from 'vitest';
import { givenGateway, type Message } from '@grevy/test-support/gateway/gateway-client';
import { DEFAULT_SETTINGS } from '../src/default-settings.js';

const service = protobuf.Root.fromJSON(GATEWAY_CONTRACT).resolveAll().lookupService('Gateway');

/** For the fields that a gateway checks itself. */
const VALID: Message = {
  variables: '{"a":1}',
  tenantId: '<default>',
  tenantIds: ['<default>'],
  dueDate: '2026-03-01T09:00:00Z',
  followUpDate: '2026-03-01T09:00:00Z',
  requestTimeout: '1',
  type: 'userTask',
  // This gateway has no read model.
  deleteHistory: false,
};

function fullMessage({ fieldsArray }: protobuf.Type): Message {
  return Object.fromEntries(fieldsArray.map((field) => [field.name, VALID[field.name] ?? valueOf(field)]));
}

function valueOf({ name, type, resolvedType, repeated }: protobuf.Field): unknown {
  const int64 = name.endsWith('Key') ? '2251799813685251' : '1000';
  const scalar = { string: 'a', bytes: Buffer.from('a'), bool: true, int64, uint64: int64 }[type] ?? 1;
  const value = resolvedType instanceof protobuf.Type ? fullMessage(resolvedType) : scalar;
  return repeated ? [value] : value;
}

/** The message without one field, for each field at any depth. */
function* omissions(type: protobuf.Type, message: Message): Generator<[path: string, message: Message]> {
  for (const { name, resolvedType, repeated } of type.fieldsArray) {
    const { [name]: value, ...others } = message;
    yield [name, others];
    if (!(resolvedType instanceof protobuf.Type)) continue;
    for (const [path, inner] of omissions(resolvedType, repeated ? value[0] : value))
      yield [`${name}.${path}`, { ...others, [name]: repeated ? [inner] : inner }];
  }
}

function hasUndefined(value: unknown): boolean {
  return (
    value === undefined ||
    (typeof value === 'object' && value !== null && Object.values(value).some(hasUndefined))
  );
}

test.each(service.methodsArray.map((method) => [method.name, method] as const))(
  '%s',
  async (name, method) => {
    const { bus, client } = await givenGateway({
      settings: { longPolling: { ...DEFAULT_SETTINGS.longPolling, enabled: false } },
    });
    bus.script = ({ intent }) => ({
      kind: 'rejected',
      intent,
      rejectionType: 'NOT_FOUND',
      reason: 'No such entity',
    });
    const codeOf = async (request: Message): Promise<number> => {
      if (!method.responseStream)
        return client.call(name, request).then(
          () => status.OK,
          ({ code }) => code,
        );
      const opened = client.open(name, request);
      // A job stream stays open once the gateway has accepted it.
      const accepted = new Promise<{ code: number }>((resolve) => {
        bus.openJobStream = () => {
          resolve({ code: status.OK });
          return { close: () => undefined };
        };
      });
      const { code } = await Promise.race([opened.ended, accepted]);
      opened.cancel();
      return code;
    };
    const full = fullMessage(method.resolvedRequestType);

    for (const [path, request] of [['nothing', full], ...omissions(method.resolvedRequestType, full)]) {
      const code = await codeOf(request);

      // The key 0 belongs to no partition, which is UNAVAILABLE as in Zeebe.
      const refusal = /^\w+Key$/.test(path) ? status.UNAVAILABLE : status.INVALID_ARGUMENT;
      const expected = path === 'nothing' ? [] : [refusal];
      expect([status.OK, status.NOT_FOUND, ...expected], `without ${path}`).toContain(code);
      expect(
        bus.commands.splice(0).filter(({ value }) => hasUndefined(value)),
        `without ${path}`,
      ).toEqual([]);
    }
  },
);
