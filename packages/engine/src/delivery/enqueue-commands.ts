/** Moves the commands that a batch sends to other partitions from its post-commit tasks into the outbox (ADR 106). */
import { BatchSizeExceededError } from '../kernel/errors.js';
import type { Processing } from '../kernel/processing.js';
import type { PostCommitTask } from '../kernel/responses.js';
import { ATTACHMENT_RESERVE_BYTES } from '../limits.js';
import { applyAttachment, ATTACHMENT_CODEC, EMPTY_ATTACHMENT } from './attachment.js';
import { entriesOf } from './sent-commands.js';

export interface EnqueuedCommands {
  /** The batch's post-commit tasks, without the commands for other partitions, which have moved to the outbox. */
  readonly postCommitTasks: readonly PostCommitTask[];
  /** The encoded outbox entries, which are attached to the last log record of the batch. */
  readonly attachment: Uint8Array;
}

/**
 * Takes the batch's commands for other partitions out of its post-commit tasks, and puts them into the outbox, which guarantees
 * their delivery. Returns undefined if nothing is moved. A batch without records moves nothing, because it only repeats an
 * earlier acknowledgement.
 * @throws BatchSizeExceededError if the batch would become too large for the log
 */
export function enqueueCommands(processing: Processing): EnqueuedCommands | undefined {
  const { state, environment, batch, postCommitTasks } = processing;
  if (!postCommitTasks.some(isCommand) || batch.records.length === 0) return undefined;
  const commands = postCommitTasks.filter(isCommand).map(({ command }) => command);
  const sent = { ...EMPTY_ATTACHMENT, sent: entriesOf(state, commands, environment.systemTimeMs?.() ?? 0) };
  const attachment = ATTACHMENT_CODEC.encode(sent);
  const excessBytes = attachment.length - ATTACHMENT_RESERVE_BYTES;
  if (excessBytes > 0 && !batch.hasCapacityFor(excessBytes)) {
    const { maxBatchBytes } = environment.limits;
    throw new BatchSizeExceededError(maxBatchBytes - batch.freeBytes + excessBytes, maxBatchBytes);
  }
  applyAttachment(state, sent);
  return { postCommitTasks: postCommitTasks.filter((task) => !isCommand(task)), attachment };
}

function isCommand(task: PostCommitTask): task is Extract<PostCommitTask, { kind: 'send-command' }> {
  return task.kind === 'send-command';
}
