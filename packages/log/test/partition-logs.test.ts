import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { drive, VirtualRuntime } from '@grevy/runtime';
import { SimulatedStream, type StreamFaults } from '@grevy/test-support/log/simulated-stream';
import type { PartitionLog } from '../src/partition-log.js';
import { SegmentLog } from '../src/segment-log.js';
import { StreamLog } from '../src/stream/stream-log.js';
import { VolatileLog } from '../src/volatile-log.js';
import { describePartitionLog, type PartitionLogFixture } from '@grevy/test-support/log/partition-log';

const onlyOne = (log: PartitionLog) => Promise.resolve(log);

async function segments(segmentBytes: number): Promise<PartitionLogFixture> {
  const directory = await mkdtemp(join(tmpdir(), 'grevy-log-'));
  return {
    open: () => SegmentLog.open({ directory, partitionId: 1, segmentBytes }),
    peer: onlyOne,
    isLasting: true,
    destroy: () => rm(directory, { recursive: true }),
  };
}

describePartitionLog('SegmentLog', () => segments(1024 * 1024));
describePartitionLog('SegmentLog with small segments', () => segments(4096));
describePartitionLog('VolatileLog', async () => ({
  open: () => Promise.resolve(new VolatileLog({ partitionId: 1 })),
  peer: onlyOne,
  isLasting: false,
  destroy: () => Promise.resolve(),
}));

/** Each open log is that of another broker; virtual time passes by itself. */
async function simulatedStream(faults?: StreamFaults): Promise<PartitionLogFixture> {
  const runtime = new VirtualRuntime({ seed: 7 });
  const stream = new SimulatedStream(runtime, faults);
  let end = () => {};
  const passing = drive(runtime, new Promise<void>((resolve) => (end = resolve)));
  const open = async () =>
    new StreamLog({ partitionId: 1, stream: stream.connect(runtime), runtime, lostAfterMs: 5000 });
  return {
    open,
    peer: open,
    isLasting: true,
    async destroy() {
      end();
      await passing;
    },
  };
}

describePartitionLog('StreamLog', simulatedStream);
describePartitionLog('StreamLog on a faulty stream', () =>
  simulatedStream({
    maxDelayMs: 40,
    lostRequests: 0.05,
    lostAnswers: 0.05,
    mostBehind: 2,
  }),
);
