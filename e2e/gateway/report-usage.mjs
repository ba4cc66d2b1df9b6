// Loaded into a server before its own code. On SIGUSR2 it prints the reachable memory, all memory, and the open connections.
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

process.on('SIGUSR2', () => {
  setFlagsFromString('--expose-gc');
  // Dead buffers count as `external` until a second collection.
  runInNewContext('gc(); gc()');
  const { heapUsed, external, rss } = process.memoryUsage();
  const sockets = process.getActiveResourcesInfo().filter((name) => name === 'TCPSocketWrap').length;
  console.log(`usage ${JSON.stringify({ heapBytes: heapUsed + external, rssBytes: rss, sockets })}`);
});
