/** The port through which an exporter reads what records do not say: the current state of tasks, and the addresses of people. */
import type { UserTask } from '@grevy/api';
import type { Addressees } from '../channels/channel.js';
import type { TaskEvent } from './task-event.js';

export interface PartitionReading {
  /** The engine's time, which may be a controlled clock. */
  readonly nowMs: number;
  /** The position of the last record in the log. */
  readonly position: number;
  /** Whether the partition will soon stop unless its log is compacted. */
  readonly isDiskLow: boolean;
}

/** A place in the order of a partition's tasks by due date and key. */
export interface DuePlace {
  readonly dueMs: number;
  /** Undefined for the place after all tasks with this due date. */
  readonly taskKey?: string | undefined;
}

export interface DueTask extends DuePlace {
  readonly taskKey: string;
}

export interface DueTasksQuery {
  readonly partitionId: number;
  /** The read model must have this position. */
  readonly position: number;
  readonly after: DuePlace;
  /** Inclusive. */
  readonly untilMs: number;
  readonly limit: number;
}

export interface TaskDetailsQuery {
  readonly partitionId: number;
  /** The read model must have this position. */
  readonly position: number;
  readonly event: TaskEvent;
  /** Only e-mail needs recipients, and with them the identity data of partition 1. */
  readonly needsRecipients: boolean;
}

export interface Recipients extends Addressees {
  /** Those who should be notified but cannot be, with the reason: `user 'ana' has no e-mail address`. */
  readonly unreachable: readonly { readonly count: number; readonly reason: string }[];
}

export interface TaskDetails {
  /** Without the values of masked variables, like the name of the case. */
  readonly task: UserTask;
  readonly caseName: string | null;
  /** The assignee, or else the candidates: by name where one is known, and otherwise by ID. */
  readonly addresseeNames: readonly string[];
  /** Empty unless the query needs them. */
  readonly recipients: Recipients;
}

export interface TaskSource {
  readPartition(partitionId: number): Promise<PartitionReading>;
  /** The open tasks in the order of their due dates and keys. Undefined while the read model is behind. */
  dueTasks(query: DueTasksQuery): Promise<readonly DueTask[] | undefined>;
  /**
   * Undefined if the task has ended, or the event is outdated.
   * @throws while the read model or the identity data is unavailable
   */
  taskDetails(query: TaskDetailsQuery): Promise<TaskDetails | undefined>;
}
