/** Trims the streams by removing entries that are old, or that all consumer groups have acknowledged. */
import type { Redis } from 'ioredis';
import type { RedisConfiguration } from './redis-configuration.js';

/**
 * Trims each of the streams.
 * @throws the first failure, after all streams have been tried
 */
export async function cleanStreams(
  redis: Redis,
  streams: Iterable<string>,
  configuration: RedisConfiguration,
  nowMs: number,
): Promise<void> {
  const failures: unknown[] = [];
  for (const stream of streams) {
    await cleanStream(redis, stream, configuration, nowMs).catch((error: unknown) => {
      // After Redis has restarted empty, a stream is missing until its next record, and XINFO fails for it.
      if (!/no such key/i.test(String(error))) failures.push(error);
    });
  }
  if (failures.length > 0) throw failures[0];
}

async function cleanStream(
  redis: Redis,
  stream: string,
  { minTimeToLiveInSeconds, maxTimeToLiveInSeconds, deleteAfterAcknowledge }: RedisConfiguration,
  nowMs: number,
): Promise<void> {
  if (maxTimeToLiveInSeconds > 0)
    await redis.xtrim(stream, 'MINID', String(nowMs - maxTimeToLiveInSeconds * 1_000));
  const acknowledged = deleteAfterAcknowledge ? await firstUnacknowledged(redis, stream) : undefined;
  if (acknowledged === undefined) return;
  const young = `${nowMs - minTimeToLiveInSeconds * 1_000}-0`;
  await redis.xtrim(stream, 'MINID', isBefore(young, acknowledged) ? young : acknowledged);
}

/** Returns the id below which all consumer groups have acknowledged every entry, or undefined if there are no groups. */
async function firstUnacknowledged(redis: Redis, stream: string): Promise<string | undefined> {
  const groups = (await redis.xinfo('GROUPS', stream)) as readonly (readonly unknown[])[];
  let first: string | undefined;
  for (const group of groups) {
    const field = (name: string) => String(group[group.indexOf(name) + 1]);
    const [pending, lowest] = await redis.xpending(stream, field('name'));
    const id = Number(pending) > 0 ? String(lowest) : behind(field('last-delivered-id'));
    if (first === undefined || isBefore(id, first)) first = id;
  }
  return first;
}

function behind(id: string): string {
  const [time = '0', sequence = '0'] = id.split('-');
  return `${time}-${BigInt(sequence) + 1n}`;
}

function isBefore(a: string, b: string): boolean {
  const [timeA = '0', sequenceA = '0'] = a.split('-');
  const [timeB = '0', sequenceB = '0'] = b.split('-');
  return BigInt(timeA) < BigInt(timeB) || (timeA === timeB && BigInt(sequenceA) < BigInt(sequenceB));
}
