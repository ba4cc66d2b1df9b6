/** The IDs by which a client accepts the conflicts of a migration or a move, and the conflicts that reject it otherwise (spec 30 §8.11). */
import type { TokenConflictValue } from './values/process-instance-migration.js';

type Conflict = Pick<TokenConflictValue, 'kind' | 'elementId' | 'otherElementId'>;

/** Whether each kind repeats, skips or strands work. TOO_LARGE and MOVING_TOKEN may hide a conflict that does. */
const IS_HARMFUL: Readonly<Record<Conflict['kind'], boolean>> = {
  STUCK_JOIN: true,
  UNJOINED_TOKENS: true,
  REPEATED_STEP: true,
  SKIPPED_STEP: true,
  TOO_LARGE: true,
  LOST_COMPENSATION: true,
  NEW_COMPENSATION: false,
  MOVED_COMPENSATION: true,
  REPEATED_EVENT: true,
  REPEATED_LISTENER: true,
  SKIPPED_LISTENER: true,
  MOVING_TOKEN: true,
};

/**
 * Builds a conflict's ID from its kind and its place in the target. The ID contains no key, version or value, so it is the same
 * in every run and installation. It needs no shell quoting, and has no comma.
 */
export function conflictIdOf(kind: string, ...names: readonly string[]): string {
  const escaped = (name: string) =>
    name.replaceAll(/[^\p{L}\p{N}_.-]/gu, (character) => `%${character.codePointAt(0)?.toString(16) ?? ''}`);
  return [kind.toLowerCase().replaceAll('_', '-'), ...names.filter((name) => name !== '').map(escaped)].join(
    ':',
  );
}

export function idOfTokenConflict({ kind, elementId, otherElementId }: Conflict): string {
  return conflictIdOf(kind, elementId, otherElementId);
}

/** Returns the IDs of the conflicts that reject a request, which are the harmful ones that have not been accepted. */
export function rejectingIdsOf(
  conflicts: readonly Conflict[],
  acceptedIds: readonly string[],
): readonly string[] {
  const ids = conflicts.filter(({ kind }) => IS_HARMFUL[kind]).map(idOfTokenConflict);
  return [...new Set(ids)].filter((id) => !acceptedIds.includes(id));
}

/** Returns the reason why the conflicts reject the migration or modification of an instance, or undefined if they do not. */
export function conflictRejectionOf(
  action: 'migrate' | 'modify',
  processInstanceKey: string,
  conflicts: readonly Conflict[],
  acceptedIds: readonly string[],
): string | undefined {
  const ids = rejectingIdsOf(conflicts, acceptedIds);
  if (ids.length === 0) return undefined;
  return `Expected to ${action} process instance '${processInstanceKey}' but work could be repeated, skipped or stranded, and these conflicts have not been accepted: ${ids.join(',')}`;
}
