// Loaded into every thread of a server. On SIGUSR2, each thread prints the size of its reachable objects, without machine code.
import { writeSync } from 'node:fs';
import { basename } from 'node:path';
import { getHeapCodeStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { BroadcastChannel, isMainThread, threadId } from 'node:worker_threads';

const script = basename(process.argv[1] ?? '');

// V8 optimizes further functions all year, and its code statistics miss most of their deoptimization data, which would look like a leak.
// A cluster needs the optimizer, because the scrubber's HighwayHash would otherwise delay heartbeats by seconds.
const isClustered = 'ZEEBE_BROKER_CLUSTER_CLUSTERSIZE' in process.env;
if (isMainThread && !isClustered) setFlagsFromString('--no-opt --no-maglev');

function print(line) {
  try {
    writeSync(2, line);
  } catch (error) {
    // When the test is killed, the broker must still stop in good order, because only the broker ends its NATS server.
    if (error.code !== 'EPIPE') throw error;
  }
}

function report() {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc(); gc()');
  const code = getHeapCodeStatistics();
  const codeBytes = code.code_and_metadata_size + code.bytecode_and_metadata_size;
  print(`heap of thread ${threadId}: ${process.memoryUsage().heapUsed - codeBytes} in ${script}\n`);
}

print(`thread ${threadId} began\n`);
process.on('worker', (worker) => {
  const id = worker.threadId;
  worker.on('exit', () => print(`thread ${id} ended\n`));
});
const channel = new BroadcastChannel('report-heap');
channel.onmessage = report;
channel.unref();
if (isMainThread) {
  process.on('SIGUSR2', () => {
    channel.postMessage('');
    report();
  });
}
