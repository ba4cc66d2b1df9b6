/** The interface through which a partition's scheduled checks write or send the commands that have become due. */
import type { DueCommand } from '@grevy/engine';
import type { CommandRequest } from '@grevy/protocol';
import type { DeliveryBarrier } from './command-exchange.js';

export interface CheckOutlet {
  /** Appends commands to this partition's log. */
  write(commands: readonly DueCommand[]): void;
  /** Sends a command to another partition without a sequence number, so the command may be lost. */
  send(command: CommandRequest): void;
  /**
   * Returns a barrier that is passed once all commands sent so far have been processed and answered. A scheduled check waits for
   * it before it resends a command. Otherwise a command that was only late, and not lost, would take effect twice.
   */
  barrier(): DeliveryBarrier;
}
