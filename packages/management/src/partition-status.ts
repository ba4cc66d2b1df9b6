/** The externally visible status of a partition. For a partition in its own thread, the status is slightly delayed. */
import type { ClockSetting } from '@grevy/protocol';
import type { ExportingStatus } from './exporting-status.js';

/**
 * The health of a partition. UNHEALTHY means that it is running, but temporarily accepts no commands, because the disk is full or
 * the log does not respond.
 */
export type PartitionHealth = 'RECOVERING' | 'HEALTHY' | 'UNHEALTHY' | 'DEAD';

/** The phase of a partition's processing loop, with Zeebe's names (spec 15 §11). */
export type ProcessingPhase = 'INITIAL' | 'PROCESSING' | 'PAUSED' | 'FAILED';

/** The newest checkpoint of the state. */
export interface CheckpointStatus {
  readonly position: number;
  /** Position up to which all commands had been processed. */
  readonly processedPosition: number;
  /**
   * The position that all exporters had durably acknowledged at the checkpoint, or -1 if none. Without exporters, it is the
   * processed position.
   */
  readonly exportedPosition: number;
}

/** The status of a partition's back-pressure. */
export interface FlowControlStatus {
  readonly inFlight: number;
  /** The limit on commands in flight. It is infinite if back-pressure is off. */
  readonly limit: number;
  /** The number of commands received from clients, including rejected ones. */
  readonly received: number;
  readonly refused: number;
}

/**
 * A process whose starts are delayed or rejected by back-pressure. Both IDs are empty for new work that belongs to no deployed
 * process.
 */
export interface ShedStartsStatus {
  readonly tenantId: string;
  readonly bpmnProcessId: string;
  /**
   * Why starts are shed. `limit`: too many commands are in flight. `backlog`: jobs pile up because their workers wait for the
   * busy partition. `history`: the read model has fallen behind.
   */
  readonly reason: 'limit' | 'backlog' | 'history';
  /** How long back-pressure has been delaying or rejecting new instances of the process. */
  readonly forMs: number;
  /** How long a gateway has been rejecting the process's starts instead of only delaying them. */
  readonly rejectedForMs: number;
}

export interface PartitionStatus {
  readonly health: PartitionHealth;
  /** Set while the partition is on hold for an import or an export (spec 37 §4). */
  readonly hold?: 'IMPORT' | 'EXPORT' | undefined;
  /** Whether another broker leads the partition. */
  readonly isFollower?: boolean;
  /** Whether the partition's thread has stopped responding. If so, all other fields are as the thread last reported them. */
  readonly isThreadHung?: boolean;
  /** Whether the leader has appended records, but its log has not confirmed any for a while. */
  readonly isCommitOverdue?: boolean;
  /** Whether a checkpoint has been waiting for one write for a long time. */
  readonly isCheckpointOverdue?: boolean;
  /** False while an exporter is blocked or has failed. */
  readonly exportersHealthy: boolean;
  readonly exporting: ExportingStatus;
  readonly phase: ProcessingPhase;
  /** The newest checkpoint, or undefined before the first one is taken. */
  readonly checkpoint: CheckpointStatus | undefined;
  readonly flowControl: FlowControlStatus;
  /** The processes whose starts are being shed. It is absent if there are none. */
  readonly shedStarts?: readonly ShedStartsStatus[];
  readonly lastProcessedPosition: number;
  readonly confirmedPosition: number;
  readonly waitingCommands: number;
  readonly openIncidents: number;
  readonly bannedInstances: number;
  /** The number of suspended instances. Like `drainingDefinitions`, it is undefined until the state is loaded. */
  readonly suspendedInstances?: number | undefined;
  readonly drainingDefinitions?: number | undefined;
  /** Published messages that wait to be correlated. */
  readonly bufferedMessages: number;
  /** The setting of the partition's clock, or undefined until the state is loaded. */
  readonly clock?: ClockSetting | undefined;
}
