// The log names a member that is down, for as long as it is.
import { VirtualRuntime } from '@grevy/runtime';
import { expect, test } from 'vitest';
import { DownBrokerLog } from '../../src/bus/down-broker-log.js';
import { DOWN_BROKER_FIRST_LINE_MS, DOWN_BROKER_LINE_MS } from '../../src/limits.js';

test('a broker that stays down is logged repeatedly, and a short absence or a removal is not', async () => {
  const runtime = new VirtualRuntime();
  const lines: string[] = [];
  const print = (_, line: string) => lines.push(line.split(':')[0]);
  let changed: () => void;
  const view = { topology: undefined, onChange: (listener) => ((changed = listener), () => undefined) };
  const log = new DownBrokerLog(view, runtime, { info: print, warn: print });
  const linesWith = async (running: number[], durationMs: number, brokerIds = [0, 1, 5]) => {
    const brokers = running.map((nodeId) => ({ nodeId, partitions: [] }));
    view.topology = { clusterSize: brokerIds.length, partitionsCount: 1, brokerIds, brokers };
    changed();
    await runtime.advance(durationMs);
    return lines.splice(0);
  };

  expect(await linesWith([0], DOWN_BROKER_FIRST_LINE_MS - 1)).toEqual([]);
  expect(await linesWith([0, 1], 1 + DOWN_BROKER_LINE_MS)).toEqual(['Broker 5 is down', 'Broker 5 is down']);
  expect(await linesWith([0, 1, 5], DOWN_BROKER_LINE_MS)).toEqual(['Broker 5 is up again']);
  expect(await linesWith([0, 1], DOWN_BROKER_LINE_MS, [0, 1])).toEqual([]);
  log.close();
});
