/** UUIDs of version 7 (RFC 9562): 48 bits of time and 74 random bits, both from the caller's runtime. */
import type { EvaluationState } from '../evaluation.js';

export function uuidVersion7(state: EvaluationState): string {
  // Each draw takes only a few bits, because a seeded random source may provide no more than 32 bits per number.
  const random = (bits: number): number => Math.floor(state.random() * 2 ** bits);
  const time = hex(Math.max(0, Math.floor(state.runtime.nowMs)) % 2 ** 48, 12);
  const version = hex(0x7000 + random(12), 4);
  const variant = hex(0x8000 + random(14), 4);
  return `${time.slice(0, 8)}-${time.slice(8)}-${version}-${variant}-${hex(random(24), 6)}${hex(random(24), 6)}`;
}

function hex(value: number, digits: number): string {
  return value.toString(16).padStart(digits, '0');
}
