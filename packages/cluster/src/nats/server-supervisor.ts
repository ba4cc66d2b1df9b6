/**
 * Restarts the `nats-server` beside a broker when it runs but cannot work. After one failed write, as on a disk that was full
 * for a moment, it stores nothing more until it is restarted.
 */
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { DISK_PROBE_BYTES, SERVER_CHECK_PERIOD_MS, UNANSWERED_CHECKS_UNTIL_RESTART } from '../limits.js';
import type { WaitingOptions } from '../jetstream/until-answered.js';
import { repeatUntilClosed } from './repeat-until-closed.js';

/** The health check errors that persist until a restart. Other errors, such as a missing leader, resolve by themselves. */
const LASTING_PROBLEM =
  /write error|apply error|JetStream not enabled|meta layer is not running|no space left|quota exceeded|file too large/i;

export interface SupervisedServer {
  /** The server's process ID, which changes with each start; undefined while the server is being stopped. */
  pid(): number | undefined;
  /**
   * Returns the server's health problem, or undefined if it is healthy.
   * @throws if the server does not respond
   */
  healthProblem(): Promise<string | undefined>;
  isDiskWritable(): Promise<boolean>;
  restart(): Promise<void>;
}

/** Checks the server periodically, until `waiting.closed` aborts. */
export function superviseServer(server: SupervisedServer, waiting: WaitingOptions): void {
  /**
   * The ID of the server process that has responded at least once. Silence counts only after that, because a server that loads
   * large streams takes long to respond for the first time.
   */
  let answeringPid: number | undefined;
  let unansweredChecks = 0;
  let isWaitingForDisk = false;

  const lastingProblem = async (): Promise<string | undefined> => {
    const pid = server.pid();
    try {
      const problem = await server.healthProblem();
      answeringPid = pid;
      unansweredChecks = 0;
      return problem !== undefined && LASTING_PROBLEM.test(problem) ? problem : undefined;
    } catch {
      unansweredChecks = pid === answeringPid ? unansweredChecks + 1 : 0;
      return unansweredChecks >= UNANSWERED_CHECKS_UNTIL_RESTART ? 'it does not respond' : undefined;
    }
  };

  repeatUntilClosed(SERVER_CHECK_PERIOD_MS, waiting, async () => {
    const pid = server.pid();
    if (pid === undefined) return;
    const problem = await lastingProblem();
    if (problem === undefined) return;
    // The restart is postponed until the disk has free space. On a full disk the new server would fail to start, and this
    // broker's gateway would lose the connections to the cluster that it still uses.
    if (!(await server.isDiskWritable())) {
      if (!isWaitingForDisk) {
        waiting.onWaiting(
          `nats-server cannot write to disk (${problem}). It is restarted when the disk has free space.`,
        );
      }
      isWaitingForDisk = true;
      return;
    }
    isWaitingForDisk = false;
    if (server.pid() !== pid) return;
    waiting.onWaiting(`Restarting nats-server: ${problem}.`);
    await server.restart();
  });
}

/** Writes a test file, because the number of free blocks says nothing about quotas and inodes. */
export async function isDiskWritable(directory: string): Promise<boolean> {
  const file = join(directory, 'disk-probe');
  try {
    await writeFile(file, new Uint8Array(DISK_PROBE_BYTES), { flush: true });
    return true;
  } catch {
    return false;
  } finally {
    await rm(file, { force: true });
  }
}
