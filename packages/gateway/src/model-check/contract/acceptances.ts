/**
 * Reads and applies the section `accept` of a contract, which lists the findings that the authors have reviewed and accepted,
 * each with a reason.
 */
import { ACCEPTABLE_KINDS, type Finding } from '../finding.js';
import { choice, type ContractSource } from './contract-source.js';

export interface Acceptance {
  readonly file: string;
  readonly line: number;
  readonly kind: string;
  readonly element: string | undefined;
  /** A name that the finding's message must quote, such as a variable, an option or a job type. */
  readonly name: string | undefined;
  readonly reason: string;
}

const KEYS = ['kind', 'element', 'name', 'reason'];
const RELEASE_KINDS = ['breaking-change', 'unchecked', 'immediate-start', 'start-timer'];

export function readAcceptances(source: ContractSource): readonly Acceptance[] {
  const entries = source.valueAt(['accept']) ?? [];
  if (!Array.isArray(entries))
    source.report(['accept'], `must be a list of entries with ${KEYS.join(', ')}.`);
  return (Array.isArray(entries) ? entries : []).map((_, index) => {
    const path = ['accept', String(index)];
    source.keysAt(path, KEYS);
    const [kind = '', element, name, reason = ''] = KEYS.map((key) => {
      const value = source.valueAt([...path, key]);
      if (typeof value === 'string') return value.trim();
      if (value !== undefined) source.report([...path, key], 'must be a string.');
      return undefined;
    });
    if (!ACCEPTABLE_KINDS.includes(kind))
      source.report(
        [...path, 'kind'],
        `must be a kind of finding that can be accepted. ${choice(kind, ACCEPTABLE_KINDS)}`,
      );
    if (!element && !name)
      source.report(path, "needs the 'element' of the finding, or a 'name' in its message.");
    if (reason === '') source.report(path, "needs a 'reason'.");
    return { file: source.file, line: source.lineOf(path), kind, element, name, reason };
  });
}

export function withAcceptance<Found extends Finding>(
  finding: Found,
  acceptances: readonly Acceptance[],
): Found {
  const accepted = acceptances.find((each) => accepts(each, finding))?.reason;
  return accepted === undefined ? finding : { ...finding, accepted };
}

/**
 * Reports the contract's `accept` entries that match no finding, because such a stale entry could hide a future finding. Entries
 * for kinds of findings that only a deployment's dry run produces are not reported.
 */
export function unusedAcceptances(
  acceptances: readonly Acceptance[],
  findings: readonly Finding[],
): readonly Finding[] {
  return acceptances
    .filter(({ kind }) => !RELEASE_KINDS.includes(kind))
    .filter((each) => !findings.some((finding) => accepts(each, finding)))
    .map(({ line }) => ({
      line,
      kind: 'unused-entry',
      message: 'This entry accepts no finding.',
      suspected: true,
    }));
}

function accepts({ kind, element, name }: Acceptance, finding: Finding): boolean {
  if (kind !== finding.kind || (element !== undefined && element !== finding.elementId)) return false;
  // The "Did you mean" part of the message is ignored. Otherwise accepting findings about `order` would also accept a finding
  // about `ordr`, whose message suggests `order`.
  const [subject = ''] = finding.message.split(' Did you mean ');
  return name === undefined || subject.includes(`'${name}'`) || subject.includes(`"${name}"`);
}
