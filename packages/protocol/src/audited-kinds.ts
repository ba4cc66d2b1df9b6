/**
 * What the audit log records although the published API has no entity type for it (ADR 184). Such an entry has the nearest
 * published type, and its description begins with its kind.
 */
export const AUDITED_KINDS = [
  'Ad-hoc activation',
  'Clock',
  'Cluster variable',
  'Conditional start',
  'Connector report',
  'Document link',
  'Document',
  'Export',
  'Global task listener',
  'Import',
  'Job activation',
  'Job error',
  'Job failure',
  'Message',
  'Password',
  'Ready role',
  'Secret',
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

/** The description of the entry that stands for those which a rate limit has left out. */
export function omittedEntriesDescription(count: number, what: string): string {
  return `Further ${what} that are not recorded individually: ${count}`;
}
