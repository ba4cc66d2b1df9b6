/** What can be seen of a partition from outside; of one in a thread of its own it is a little late. */
import type { ClockSetting } from '@grevy/protocol';
import type { ExportingStatus } from './exporting-status.js';

/** UNHEALTHY: it is there, but takes no commands for the time being, because the disk is full or the log does not answer. */
export type PartitionHealth = 'RECOVERING' | 'HEALTHY' | 'UNHEALTHY' | 'DEAD';

/** What the loop of a partition does, by the names of the reference (spec 15 §11). */
export type ProcessingPhase = 'INITIAL' | 'PROCESSING' | 'PAUSED' | 'FAILED';

/** The newest checkpoint of the state. */
export interface CheckpointStatus {
  readonly position: number;
  /** Position up to which all commands had been processed. */
  readonly processedPosition: number;
  /** Position that all exporters had acknowledged durably then, -1 for none; the processed one without exporters. */
  readonly exportedPosition: number;
}

/** What can be seen of back-pressure. */
export interface FlowControlStatus {
  readonly inFlight: number;
  /** Infinite without back-pressure. */
  readonly limit: number;
  /** Commands received from clients, refused ones included. */
  readonly received: number;
  readonly refused: number;
}

/** A process whose starts back-pressure delays or rejects. Both IDs are empty for new work of no deployed process. */
export interface ShedStartsStatus {
  readonly tenantId: string;
  readonly bpmnProcessId: string;
  /** `limit`: too many commands are in flight. `backlog`: jobs pile up because their workers wait for the busy partition. */
  readonly reason: 'limit' | 'backlog' | 'history';
  /** For how long its starts have been shed. */
  readonly forMs: number;
  /** For how long a gateway has been rejecting them instead of only delaying them. */
  readonly rejectedForMs: number;
}

export interface PartitionStatus {
  readonly health: PartitionHealth;
  /** Only while the partition is on hold for an import or an export (spec 37 §4). */
  readonly hold?: 'IMPORT' | 'EXPORT' | undefined;
  /** Whether another broker leads it. */
  readonly isFollower?: boolean;
  /** Its thread does not respond, so all else is as the thread last reported it. */
  readonly isThreadHung?: boolean;
  /** The leader has appended records, and its log has confirmed nothing for a while. */
  readonly isCommitOverdue?: boolean;
  /** False while an exporter is blocked or has failed. */
  readonly exportersHealthy: boolean;
  readonly exporting: ExportingStatus;
  readonly phase: ProcessingPhase;
  /** Undefined before the first one. */
  readonly checkpoint: CheckpointStatus | undefined;
  readonly flowControl: FlowControlStatus;
  /** Only while starts are shed. */
  readonly shedStarts?: readonly ShedStartsStatus[];
  readonly lastProcessedPosition: number;
  readonly confirmedPosition: number;
  readonly waitingCommands: number;
  readonly openIncidents: number;
  readonly bannedInstances: number;
  /** These two are undefined until the state is loaded. */
  readonly suspendedInstances?: number | undefined;
  readonly drainingDefinitions?: number | undefined;
  /** Published messages that wait to be correlated. */
  readonly bufferedMessages: number;
  /** Undefined until the state is loaded. */
  readonly clock?: ClockSetting | undefined;
}
