/** The side effects of a leader's turns: responses, pushed jobs, and commands to other partitions. */
import type { PostCommitTask } from '@grevy/engine';
import type { Runtime } from '@grevy/protocol';
import type { PartitionCore } from '../core/partition-core.js';
import type { TurnResult } from '../core/turn.js';
import type { ClientRequests } from './client-requests.js';
import type { PartitionListener } from './partition-listener.js';

export class TurnEffects {
  /** The last turn whose jobs were announced before the log had confirmed it. */
  #announcedEarly: TurnResult | undefined;

  constructor(
    private readonly core: PartitionCore,
    private readonly requests: ClientRequests,
    private readonly runtime: Runtime,
    private readonly listener: PartitionListener,
  ) {}

  /** The only effect that may precede the commit, because the activation that follows is behind the turn on the log (ADR 28). */
  announceJobsEarly(result: TurnResult): void {
    this.#announcedEarly = result;
    this.#announceJobs(result);
  }

  /** Sends the responses and runs the post-commit tasks of the turns up to a durable position. */
  release(position: number, commitMs: number): void {
    const { runtime, listener } = this;
    const startedAt = runtime.monotonicMs();
    for (const result of this.core.committed(position, startedAt)) {
      for (const response of result.responses) this.requests.respond(response, position);
      this.requests.commandsProcessed(result.processed);
      for (const task of result.postCommitTasks) this.#carryOut(task);
      if (result === this.#announcedEarly) this.#announcedEarly = undefined;
      else this.#announceJobs(result);
      for (const exception of result.exceptions) listener.engineFailed(exception);
      // A turn that has only skipped commands writes nothing, but the metrics have to count them.
      if (result.recordCount === 0 && result.skippedCommands.length === 0) continue;
      listener.committed(result, { commitMs, postCommitMs: runtime.monotonicMs() - startedAt });
    }
  }

  #carryOut(task: PostCommitTask): void {
    const { listener } = this;
    switch (task.kind) {
      case 'push-job':
        listener.pushJob(task.push);
        break;
      case 'send-command':
        listener.sendCommand(task.command);
        break;
      case 'clock-changed':
        listener.clockChanged?.();
        break;
      case 'loop-stopped':
        listener.loopStopped?.(task.rootKey, task.errorMessage);
        break;
      // `#announceJobs` and the core handle these tasks.
      case 'jobs-available':
      case 'due-date':
        break;
      // The metrics count this task with its turn.
      case 'jobs-skipped':
        break;
    }
  }

  #announceJobs({ postCommitTasks }: TurnResult): void {
    for (const task of postCommitTasks) {
      if (task.kind === 'jobs-available') this.listener.jobsAvailable(task.jobType);
    }
  }
}
