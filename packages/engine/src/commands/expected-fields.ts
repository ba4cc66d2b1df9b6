/** Rejects a command that would overwrite what somebody else has stored since its sender read the entity. */
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { Rejection } from '../kernel/rejection.js';

interface Comparison {
  /** The field `expected` of the command. */
  readonly expected: string;
  readonly stored: object;
  /** A field that already has its requested value is no conflict, so that the sender can repeat the command. */
  readonly requested: object;
  /** Normalizes the value of a field that has several spellings. */
  readonly meaningOf?: (name: string, value: unknown) => unknown;
}

export function changedSinceRead(entity: string, what: string): Rejection {
  return new Rejection('INVALID_STATE', errorMessageOf('CHANGED_SINCE_READ', entity, what));
}

/** Returns the rejection of a command whose expected fields differ from the stored ones. */
export function unmetExpectation(
  entity: string,
  { expected, stored, requested, meaningOf = (_name, value) => value }: Comparison,
): Rejection | undefined {
  if (expected === '') return undefined;
  const read = JSON.parse(expected) as object;
  const textOf = (of: object, name: string) => JSON.stringify(meaningOf(name, Reflect.get(of, name)));
  const outdated = Object.keys(read).filter((name) =>
    [read, requested].every((other) => textOf(other, name) !== textOf(stored, name)),
  );
  return outdated.length === 0 ? undefined : changedSinceRead(entity, outdated.join(', '));
}
