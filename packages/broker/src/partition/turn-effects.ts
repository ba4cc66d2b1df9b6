/**
 * Carries out the side effects of a leader's processing once its records are committed: responses, pushed jobs, and commands to
 * other partitions.
 */
import { nextJobFor, type PostCommitTask } from '@grevy/engine';
import type { Runtime } from '@grevy/protocol';
import type { PartitionCore } from '../core/partition-core.js';
import type { ClientRequests } from './client-requests.js';
import type { PartitionListener } from './partition-listener.js';

export class TurnEffects {
  constructor(
    private readonly core: PartitionCore,
    private readonly requests: ClientRequests,
    private readonly runtime: Runtime,
    private readonly listener: PartitionListener,
  ) {}

  /** Sends the responses and runs the post-commit tasks of all batches up to `position`, which the log has made durable. */
  release(position: number, commitMs: number): void {
    const { runtime, listener } = this;
    const startedAt = runtime.monotonicMs();
    for (const result of this.core.committed(position, startedAt)) {
      for (const response of result.responses) this.requests.respond(response, position);
      this.requests.commandsProcessed(result.processed);
      for (const task of result.postCommitTasks) this.#carryOut(task);
      for (const exception of result.exceptions) listener.engineFailed(exception);
      // Report a round of processing if it has written records or skipped commands. Skipped commands write no record, but the
      // metrics count them.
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
      case 'jobs-available':
        this.#announce(task.jobType, task.tenantId);
        break;
      // Nothing needs to be done, because `PartitionCore` handles changed due dates itself.
      case 'due-date':
        break;
      // Nothing needs to be done. The side effect `jobs-skipped` exists only for the metrics, which count it elsewhere.
      case 'jobs-skipped':
        break;
    }
  }

  /**
   * Announces that jobs are available, unless a poll in the same batch has already taken them. An announcement would then only
   * cause an empty activation.
   */
  #announce(jobType: string, tenantId: string | undefined): void {
    const isLeft =
      tenantId === undefined ||
      nextJobFor(this.core.engine.state, { jobType, tenantIds: [tenantId], withLease: true }) !== undefined;
    if (isLeft) this.listener.jobsAvailable(jobType);
  }
}
