/** At SIGUSR2, prints the JavaScript stack of each thread and the handles that it waits for (`scripts/test/print-stacks.mjs`). */
import { writeSync } from 'node:fs';

function formatThread({ header, javascriptStack, libuv }): string {
  const handles = libuv.filter(({ type, is_referenced }) => is_referenced && type !== 'loop');
  return [
    `== Thread ${header.threadId} of process ${process.pid}`,
    ...(javascriptStack.stack ?? []),
    ...handles.filter(({ is_active }) => is_active).map((handle) => JSON.stringify(handle)),
  ].join('\n');
}

const threadsOf = (report) => [report, ...report.workers.flatMap(threadsOf)];

function printStacks(): void {
  // The report waits for every thread, so this line comes first in case one of them never responds.
  writeSync(2, `== Process ${process.pid} waits for: ${process.getActiveResourcesInfo().join(', ')}\n`);
  writeSync(2, `${threadsOf(process.report.getReport()).map(formatThread).join('\n')}\n`);
}

// The files of the unit tier share their process, and each of them runs this file.
if (!process.listeners('SIGUSR2').some(({ name }) => name === printStacks.name))
  process.on('SIGUSR2', printStacks);
