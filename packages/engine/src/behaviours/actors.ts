/** Who has started a process instance, as the server has verified it (ADR 203). */
import type { Processing } from '../kernel/processing.js';

/** The username of the person who has sent the current command. It is empty for a program, and during a rolling upgrade. */
export function sendingUser({ command: { sender }, state }: Processing): string {
  return sender?.kind === 'user' && state.featureLevel.has('HARDENING') ? sender.name : '';
}
