/** Three brokers with a log on three servers, of which any may go. */
import { setTimeout as delay } from 'node:timers/promises';
import type { PartitionLog } from '@grevy/log';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  appendAll,
  bytesOf,
  LEADER,
  leadAtEnd,
  readRecords,
  readUpTo,
  textOf,
} from '@grevy/test-support/log/partition-log';
import { leaderOfStream } from '@grevy/test-support/nats/log-extent';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { TestCluster } from '@grevy/test-support/nats/test-cluster';

const FAILOVERS = 20;
const KILLS = 3;

describe.skipIf(NATS_SERVER === undefined)('a replicated log', () => {
  let cluster: TestCluster;
  let logs: PartitionLog[];

  beforeEach(async () => {
    cluster = await TestCluster.create(3);
    const brokers = await cluster.startAll();
    logs = await Promise.all(brokers.map((broker) => broker.log(1)));
  });

  afterEach(async () => {
    await Promise.all(logs.map((log) => log.close()));
    await cluster.destroy();
  });

  test('given leaders that go on writing, when others take over, then each confirmed append is there once', async () => {
    const confirmed: string[] = [];
    const fenced: string[] = [];
    let { writer, at } = await leadAtEnd(logAt(logs, 0));
    let position = 1;

    for (let turn = 1; turn <= FAILOVERS; turn++) {
      const next = logAt(logs, turn);
      let behind = at;
      for (let isLeading = false; !isLeading;) {
        // Eight appends race with the initial entry of the next leader.
        const attempt = next.lead(behind, { ...LEADER, nodeId: turn }, 10_000);
        await delay(Math.random() * 5);
        const texts = Array.from({ length: 8 }, (_, index) => `${turn}/${position + index}`);
        const outcomes = await appendAll(writer, position, texts);
        position += texts.length;
        for (const [index, text] of texts.entries()) {
          (outcomes[index] === 'durable' ? confirmed : fenced).push(text);
        }
        const leadership = await attempt;
        if (leadership.kind === 'behind') {
          behind = (await readUpTo(next, behind, leadership.lastEntry)).at(-1)?.cursor ?? behind;
        }
        if (leadership.kind !== 'leading') continue;
        ({ writer, at } = leadership);
        position = at.position + 1;
        isLeading = true;
      }
    }

    const reader = logAt(logs, 0);
    const texts = (await readRecords(reader, await reader.find('start'), at.position)).map(textOf);
    expect(texts).toEqual(confirmed);
    expect(fenced.length).toBeGreaterThan(0);
  });

  test('given a leader that writes, when its stream is led on each machine in turn, then every append is there once', async () => {
    const { writer, at } = await leadAtEnd(logAt(logs, 0));
    const texts: string[] = [];
    const moved = new AbortController();
    const writing = (async () => {
      while (!moved.signal.aborted) {
        const next = Array.from({ length: 8 }, (_, index) => String(texts.length + index));
        expect(new Set(await appendAll(writer, texts.length + 1, next))).toEqual(new Set(['durable']));
        texts.push(...next);
      }
    })();

    for (const nodeId of [1, 0, 2, 0]) {
      const leader = async () => {
        await cluster.brokers[nodeId]?.leadStreamHere(1);
        return leaderOfStream(cluster.settings(nodeId).directory, 'grevy_test_log_1');
      };
      await expect.poll(leader, { timeout: 20_000 }).toBe(`broker-${nodeId}`);
    }
    moved.abort();
    await writing;

    expect((await readRecords(logAt(logs, 1), at, texts.length)).map(textOf)).toEqual(texts);
  });

  test('given a leader that writes, when servers are killed one after the other, then it goes on and nothing is lost', async () => {
    const { writer, at } = await leadAtEnd(logAt(logs, 0));
    const texts: string[] = [];
    let position = 1;
    for (let kill = 0; kill < KILLS; kill++) {
      const outcomes: Promise<string>[] = [];
      for (let count = 0; count < 60; count++) {
        if (count === 20) await cluster.killServer(1 + (kill % 2));
        const text = `${kill}/${count}`;
        texts.push(text);
        outcomes.push(writer.append({ firstPosition: position++, recordCount: 1, payload: bytesOf(text) }));
        if (count % 8 === 0) await outcomes[count];
      }
      expect(new Set(await Promise.all(outcomes))).toEqual(new Set(['durable']));
    }
    expect((await readRecords(logAt(logs, 1), at, position - 1)).map(textOf)).toEqual(texts);
  });
});

function logAt(logs: readonly PartitionLog[], turn: number): PartitionLog {
  const log = logs[turn % logs.length];
  if (log === undefined) throw new Error('There is no log.');
  return log;
}
