// Prints where the threads of a hung test run are, before its processes are killed. A thread can wait in native code, in the event
// loop or in a loop of JavaScript, and each of these places needs its own means.
import { spawnSync } from 'node:child_process';
import { setTimeout as delay } from 'node:timers/promises';

const TOOL_TIMEOUT_MS = 20_000;
/** The time that a process gets to print its stacks after a signal. */
const SIGNAL_GRACE_MS = 2_000;
const MAX_NATIVE_FRAMES = 24;

function outputOf(command, args) {
  const { stdout, stderr, error } = spawnSync(command, args, { encoding: 'utf8', timeout: TOOL_TIMEOUT_MS });
  return error === undefined ? stdout + stderr : `${command} could not be run: ${error.message}\n`;
}

/** The workers of Vitest, and the servers and other programs that their tests have started. */
function descendants() {
  const all = Array.from(
    outputOf('ps', ['-A', '-o', 'pid=,ppid=,args=']).matchAll(/^ *(\d+) +(\d+) +(?!ps -A)(.*)$/gm),
    ([, pid, parent, command]) => ({ pid: Number(pid), parent: Number(parent), command }),
  );
  const below = (pid) => all.flatMap((each) => (each.parent === pid ? [each, ...below(each.pid)] : []));
  return below(process.pid);
}

async function signalAll(processes, signal) {
  for (const { pid } of processes) {
    try {
      process.kill(pid, signal);
    } catch (error) {
      if (error.code !== 'ESRCH') throw error;
    }
  }
  if (processes.length > 0) await delay(SIGNAL_GRACE_MS);
}

/** Must run in the main process of Vitest. The workers do not survive it. */
export async function printStacks() {
  if (process.platform === 'win32') return;
  const processes = descendants();
  for (const { pid, command } of processes) {
    const stacks = outputOf('eu-stack', ['-p', String(pid), '-n', String(MAX_NATIVE_FRAMES)]);
    console.error(`== Native stacks of process ${pid}: ${command}\n${stacks}`);
  }
  const workers = processes.filter(({ parent, command }) => parent === process.pid && /vitest/.test(command));
  // `setup/stacks-on-signal.ts` responds to the first signal, and the flag `--trace-sigint` of Node.js to the second.
  await signalAll(workers, 'SIGUSR2');
  await signalAll(workers, 'SIGINT');
}
