/**
 * The kinds of entities that the audit log records although the published API has no entity type for them (ADR 127). Such an
 * entry uses the closest published type, and its description begins with the kind.
 */
export const AUDITED_KINDS = [
  'Ad-hoc activation',
  'Clock',
  'Cluster variable',
  'Conditional start',
  'Connector report',
  'Directory entry',
  'Document link',
  'Document',
  'Export',
  'Global task listener',
  'History export',
  'Import',
  'Job activation',
  'Job error',
  'Job failure',
  'Job policy',
  'Job release',
  'Job retry',
  'Message',
  'Password',
  'Ready role',
  'Restored copy',
  'Rules',
  'Schedule',
  'Secret',
  'Sign-in',
  'Signal',
  'Timer',
] as const;
export type AuditedKind = (typeof AUDITED_KINDS)[number];

export interface AuditDescription {
  readonly kind: AuditedKind | undefined;
  /** The reason of a failure, or else the name of the entity; empty if there is neither. */
  readonly detail: string;
}

const SEPARATOR = ': ';

export function formatAuditDescription({ kind, detail }: AuditDescription): string {
  if (kind === undefined) return detail;
  return detail === '' ? kind : kind + SEPARATOR + detail;
}

export function parseAuditDescription(description: string): AuditDescription {
  const kind = AUDITED_KINDS.find((each) => description === each || description.startsWith(each + SEPARATOR));
  return {
    kind,
    detail: kind === undefined ? description : description.slice(kind.length + SEPARATOR.length),
  };
}

/** Appends a note with further details of the request, in parentheses, to a name or a failure reason. */
export function withNote(detail: string, note = ''): string {
  return note === '' ? detail : `${detail} (${note})`;
}

export const RUNTIME_INSTRUCTIONS_LABEL = 'Runtime instructions: terminate after';

/** The prefix of the audit description for a process instance that restarts another instance. */
export const RESTART_LABEL = 'Restart of';

/** The prefix of the audit description for a skipped row of a loop. */
export const SKIPPED_ROW_LABEL = 'Skipped';

interface Instructions {
  readonly startInstructions: readonly { readonly elementId: string }[];
  readonly runtimeInstructions: readonly { readonly afterElementId: string }[];
}

/** Describes the start and runtime instructions of a new process instance. The result is empty for an ordinary start. */
export function formatInstructions({ startInstructions, runtimeInstructions }: Instructions): string {
  const listed = (label: string, ids: readonly string[]): readonly string[] => {
    const counts = new Map<string, number>();
    for (const id of ids) counts.set(id, (counts.get(id) ?? 0) + 1);
    const names = [...counts].map(([id, count]) => (count === 1 ? id : `${id} ${count} times`));
    return names.length === 0 ? [] : [`${label} ${names.join(', ')}`];
  };
  if (startInstructions.length + runtimeInstructions.length === 0) return '';
  const starts = startInstructions.map(({ elementId }) => elementId);
  const ends = runtimeInstructions.map(({ afterElementId }) => afterElementId);
  return [...listed('Start instructions:', starts), ...listed(RUNTIME_INSTRUCTIONS_LABEL, ends)].join('. ');
}

/** Returns the description of the audit entry that summarizes the entries which a rate limit has dropped. */
export function omittedEntriesDescription(count: number, what: string): string {
  return `Further ${what} that are not recorded individually: ${count}`;
}
