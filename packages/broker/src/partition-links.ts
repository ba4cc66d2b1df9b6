/**
 * The way of commands from one partition to another. It may lose, delay, repeat or reorder them: the partitions make each
 * take effect exactly once all the same (core/command-exchange.ts), and tests make those faults happen.
 */
import type { CommandRequest } from '@grevy/protocol';

export interface PartitionLinks {
  /** Brings the command to its partition by calling `deliver`, once, never, later or several times. */
  carry(command: CommandRequest, deliver: (command: CommandRequest) => void): void;
}

/** Partitions of one process: every command arrives at once. */
export const DIRECT_LINKS: PartitionLinks = {
  carry: (command, deliver) => deliver(command),
};
