/** The errors and warnings of a file, each with its line. */
import type { PreviewFinding } from '@grevy/api/preview';
import { State } from '../parts/icon.js';

/** Maps each severity to the monitor state whose icon and colour it uses. */
export const SIGNS = { error: 'incident', warning: 'idle' } as const;

export function worstOf(findings: readonly PreviewFinding[]): PreviewFinding['severity'] {
  return findings.some(({ severity }) => severity === 'error') ? 'error' : 'warning';
}

export function FindingCount({ findings }: { readonly findings: readonly PreviewFinding[] }) {
  if (findings.length === 0) return null;
  return (
    <span class="finding-count">
      <State name={SIGNS[worstOf(findings)]} label={worstOf(findings)} />
      {findings.length}
    </span>
  );
}

/** @param path the file that the page shows. The findings in other files name their file. */
export function Findings({ findings, path }: { findings: readonly PreviewFinding[]; path?: string }) {
  if (findings.length === 0) return null;
  return (
    <ul
      class="findings"
      aria-label={path === undefined ? 'Errors and warnings of the contract' : 'Errors and warnings'}
      tabIndex={0}
    >
      {findings.map((finding, index) => (
        <li key={index} class={finding.severity}>
          <State name={SIGNS[finding.severity]} label={finding.severity} />
          <div>
            <p>
              <b>{placeOf(finding, path)}</b> {finding.message}
            </p>
            {finding.excerpt?.trim() && <pre>{finding.excerpt.trim()}</pre>}
          </div>
        </li>
      ))}
    </ul>
  );
}

function placeOf(
  { file, line, column, label, elementId, cell }: PreviewFinding,
  path: string | undefined,
): string {
  const parts = [
    file === path ? undefined : file,
    line === undefined ? undefined : `Line ${line}${column === undefined ? '' : `, column ${column}`}`,
    label ?? elementId,
    cell && `Rule ${cell.rule + 1}`,
  ];
  return parts.filter((part) => part !== undefined).join(' · ');
}
