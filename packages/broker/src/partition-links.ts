/**
 * The transport for commands between partitions. It may lose, delay, repeat or reorder commands, and tests inject these faults.
 * The partitions still apply each command exactly once (core/command-exchange.ts).
 */
import type { CommandRequest } from '@grevy/protocol';

export interface PartitionLinks {
  /**
   * Carries the command to its partition by calling `deliver`. It may do so at once or later, and once, several times or never.
   */
  carry(command: CommandRequest, deliver: (command: CommandRequest) => void): void;
  /** Calls the listener when a partition can be reached again, for example at a new leader. */
  onReconnect?(listener: (partitionId: number) => void): void;
}

/** The links between partitions of one process, which deliver every command at once. */
export const DIRECT_LINKS: PartitionLinks = {
  carry: (command, deliver) => deliver(command),
};
