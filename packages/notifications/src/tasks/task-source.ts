/**
 * The interface through which an exporter reads what records do not contain: the current state of tasks, and people's addresses.
 */
import type { UserTask } from '@grevy/api';
import type { Addressees } from '../channels/channel.js';
import type { TaskEvent } from './task-event.js';

export interface PartitionReading {
  /** The engine's time, which may be a controlled clock. */
  readonly nowMs: number;
  /** The position of the last record in the log. */
  readonly position: number;
  /** Whether disk space is so low that the partition will soon stop, unless its log is compacted. */
  readonly isDiskLow: boolean;
}

/** A cursor into a partition's tasks, which are ordered by due date and key. */
export interface DuePlace {
  readonly dueMs: number;
  /** The task's key, or undefined for the position after all tasks with this due date. */
  readonly taskKey?: string | undefined;
}

export interface DueTask extends DuePlace {
  readonly taskKey: string;
}

export interface DueTasksQuery {
  readonly partitionId: number;
  /** The log position that the read model must have reached. */
  readonly position: number;
  readonly after: DuePlace;
  /** The latest due date to include. */
  readonly untilMs: number;
  readonly limit: number;
}

export interface TaskDetailsQuery {
  readonly partitionId: number;
  /** The log position that the read model must have reached. */
  readonly position: number;
  readonly event: TaskEvent;
  /** Whether to resolve the recipients, which requires the identity data of partition 1. Only e-mail needs them. */
  readonly needsRecipients: boolean;
}

export interface Recipients extends Addressees {
  /** The people who should be notified but cannot be, counted by reason, such as `user 'ana' has no e-mail address`. */
  readonly unreachable: readonly { readonly count: number; readonly reason: string }[];
}

export interface TaskDetails {
  /** The user task, without the values of masked variables. They are removed from `caseName` too. */
  readonly task: UserTask;
  readonly caseName: string | null;
  /** The assignee, or else the candidates: by name where one is known, and otherwise by ID. */
  readonly addresseeNames: readonly string[];
  /** The recipients, which are empty unless the query sets `needsRecipients`. */
  readonly recipients: Recipients;
}

export interface TaskSource {
  readPartition(partitionId: number): Promise<PartitionReading>;
  /** The open tasks in the order of their due dates and keys. Undefined while the read model is behind. */
  dueTasks(query: DueTasksQuery): Promise<readonly DueTask[] | undefined>;
  /**
   * Returns the task's details, or undefined if the task has ended or the event is outdated.
   * @throws while the read model or the identity data is unavailable
   */
  taskDetails(query: TaskDetailsQuery): Promise<TaskDetails | undefined>;
}
