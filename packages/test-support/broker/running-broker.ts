// A broker as it is built, and commands for its first partition.
import { Broker, type BrokerLogger, type BrokerOptions } from '@grevy/broker';
import {
  DEFAULT_TENANT_ID,
  NO_KEY,
  partitionOfKey,
  subscriptionPartition,
  VALUE_TYPES,
  type AnyRecord,
  type CommandIntentOf,
  type CommandOutcome,
  type CommandRequest,
  type InputOf,
  type Key,
  type ValueType,
} from '@grevy/protocol';
import { onTestFinished } from 'vitest';

const REQUEST_TIMEOUT_MS = 20_000;

/** Lines of a broker's log, as `level message`. */
export function loggerTo(lines: string[]): BrokerLogger {
  const write = (level: string) => (_fields: object, message: string) => {
    lines.push(`${level} ${message}`);
  };
  return { debug: write('debug'), info: write('info'), warn: write('warn'), error: write('error') };
}

/** Closed with the test, at the latest. */
export async function startBroker(options: Partial<BrokerOptions> = {}): Promise<Broker> {
  const broker = await Broker.start({
    dataDirectory: undefined,
    version: '8.3.13',
    advertisedHost: 'localhost',
    advertisedPort: 26500,
    exporters: [],
    logger: loggerTo([]),
    ...options,
  });
  onTestFinished(() => broker.close());
  return broker;
}

export function sendTo<V extends ValueType>(
  { bus }: Broker,
  valueType: V,
  intent: CommandIntentOf<V>,
  key: Key,
  input: InputOf<V>,
): Promise<CommandOutcome> {
  const schema = VALUE_TYPES[valueType].value as { create(input: InputOf<V>): AnyRecord['value'] };
  const authorizedTenants = [DEFAULT_TENANT_ID];
  const value = schema.create(input);
  const request = { partitionId: 1, valueType, intent, key, value, authorizedTenants } as CommandRequest;
  return bus.send(request, REQUEST_TIMEOUT_MS);
}

/** One that the partition takes, if there is such a partition. */
export function correlationKeyOn(partitionId: number, partitionCount: number): string {
  return (
    [...'abcdefghijklmnopqrstuvwxyz'].find(
      (key) => subscriptionPartition(key, partitionCount) === partitionId,
    ) ?? 'a'
  );
}

/** The partition that has given the message its key, or why there is none. */
export async function publishOn(
  { bus }: Broker,
  partitionId: number,
  timeoutMs = REQUEST_TIMEOUT_MS,
): Promise<number | string> {
  const correlationKey = correlationKeyOn(partitionId, bus.topology()?.partitionsCount ?? 1);
  const value = VALUE_TYPES.MESSAGE.value.create({ name: 'paid', correlationKey, timeToLive: 0 });
  const authorizedTenants = [DEFAULT_TENANT_ID];
  const outcome = await bus.send(
    { partitionId, valueType: 'MESSAGE', intent: 'PUBLISH', key: NO_KEY, value, authorizedTenants },
    timeoutMs,
  );
  if (outcome.kind === 'accepted') return partitionOfKey(outcome.record.key);
  return outcome.kind === 'failed' ? outcome.code : outcome.reason;
}
