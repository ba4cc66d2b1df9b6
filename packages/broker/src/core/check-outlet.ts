/** Where the scheduled checks put the commands that they find to be due. */
import type { DueCommand } from '@grevy/engine';
import type { CommandRequest } from '@grevy/protocol';
import type { DeliveryBarrier } from './command-exchange.js';

export interface CheckOutlet {
  /** Appends to the own log. */
  write(commands: readonly DueCommand[]): void;
  /** The highest feature level that a command may need which is written now. */
  writableFeatureLevel(): number;
  /** Sends to another partition, without a sequence number: it may get lost. */
  send(command: CommandRequest): void;
  /**
   * A check repeats a command only when a barrier behind that command has been passed. Until then the command or its response
   * may merely be late, and the repetition would take effect a second time.
   */
  barrier(): DeliveryBarrier;
}
