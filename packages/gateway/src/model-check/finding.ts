/** What `grevy check` says about one place of a file. */
import { CONNECTOR_NAMES } from '@grevy/api/connector-types';
import type { ModelPlace } from '../model-warnings/model-place.js';

export type Severity = 'error' | 'warning' | 'note';

/** An error rejects the deployment or is a proven violation of the contract. A model with a warning deploys, but may not run as drawn. */
const SEVERITIES = {
  unreadable: 'error',
  rejected: 'error',
  'invalid-contract': 'error',
  unwritten: 'error',
  'read-before-write': 'error',
  'type-mismatch': 'error',
  'impossible-option': 'warning',
  'missing-input': 'error',
  undeclared: 'warning',
  'unused-entry': 'warning',
  'camunda-7': 'warning',
  ignored: 'warning',
  loop: 'warning',
  'unknown-function': 'warning',
  'failing-constant': 'warning',
  'broken-form': 'warning',
  'missing-reference': 'warning',
  connector: 'warning',
  'connector-input': 'warning',
  undrawn: 'note',
  'drifting-cycle': 'note',
  worker: 'note',
  'missing-equals-sign': 'warning',
  'form-property': 'warning',
  'form-dialect': 'warning',
  'unknown-variable': 'note',
  'unused-variable': 'warning',
  'impossible-comparison': 'note',
  'wrong-type': 'note',
  'uncaught-event': 'warning',
  unreachable: 'warning',
  'missing-flow': 'warning',
  'overlapping-conditions': 'warning',
  'ungrouped-test': 'warning',
  'decision-table': 'warning',
  'unread-decision': 'warning',
  'stale-copy': 'warning',
  'shared-variable': 'warning',
  'overwritten-input': 'warning',
  'input-order': 'warning',
  'copied-collection': 'note',
  incomplete: 'warning',
  'breaking-change': 'warning',
  unchecked: 'warning',
  'immediate-start': 'warning',
  'start-timer': 'warning',
} as const satisfies Record<string, Severity>;

export type FindingKind = keyof typeof SEVERITIES;

/** No reason makes up for a file that cannot be used. */
export const ACCEPTABLE_KINDS = Object.keys(SEVERITIES).filter(
  (kind) => !['unreadable', 'rejected', 'invalid-contract'].includes(kind),
);

export interface Finding extends ModelPlace {
  readonly kind: FindingKind;
  readonly message: string;
  /** The IDs of the elements that lead to a violation of the contract. */
  readonly path?: readonly string[];
  /** Of a worker or a connector: the job type, or the type of an inbound connector. */
  readonly type?: string;
  /** The model is probably wrong, but may be meant so. Such a finding is a note, and does not fail a strict check. */
  readonly suspected?: true;
  /** A condition may make the model right. Such a finding is a warning. */
  readonly unproven?: true;
  /** The reason with which the contract accepts the finding, which makes it a note. */
  readonly accepted?: string;
}

/** A connector that Grevy has only needs to be started, as a worker does. */
export function severityOf({ kind, type = '', suspected, unproven, accepted }: Finding): Severity {
  if (suspected || accepted !== undefined) return 'note';
  if (unproven) return 'warning';
  return kind === 'connector' && CONNECTOR_NAMES.has(type) ? 'note' : SEVERITIES[kind];
}

export interface CheckedFile {
  readonly file: string;
  /** In the order of their lines. */
  readonly findings: readonly Finding[];
}
