/**
 * The HTML report of `grevy replay --all`. For each process, it shows how many instances replayed identically, and where the rest
 * first differed. It is a single file that needs no server (scripts/build/bundle-report-pages.mjs).
 */
import type { ShadowCounts, ShadowProcess, ShadowReport } from '@grevy/testing/replay';
import { render } from 'preact';
import { followSystemTheme } from '../style/system-theme.js';
import { Cause } from './cause.js';

const COLUMNS = {
  alike: 'Alike',
  different: 'Different',
  notRepeated: 'Not repeated',
  incomplete: 'Incomplete',
} as const;

const number = (count: number): string => count.toLocaleString('en');
const nameOf = ({ processId, tenantId }: ShadowProcess): string =>
  tenantId === '<default>' ? processId : `${processId} (${tenantId})`;
const hasProblems = ({ different, notRepeated }: ShadowCounts): boolean => different + notRepeated > 0;

function Page({
  report: { total, processes, findings, notes, diagrams },
}: {
  readonly report: ShadowReport;
}) {
  const complete = total.alike + total.different + total.notRepeated;
  return (
    <main>
      <header>
        <h1>Shadow run</h1>
        <p class="verdict">
          <b class={complete === 0 || hasProblems(total) ? 'bad' : 'good'}>
            {number(total.alike)} of {number(complete)}
          </b>{' '}
          complete instances take the same path in Grevy, and have the same variables
          {processes.some(({ notCompared }) => notCompared.length > 0) &&
            ', apart from what was not compared'}
          .
        </p>
        <p class="soft">
          {total.running > 0 && `Still running, and alike so far: ${number(total.running)}. `}
          {total.withRecordedResults > 0 &&
            `With results of now(), uuid() or the like from the records: ${number(total.withRecordedResults)}. `}
          {total.incomplete > 0 && 'Incomplete instances began before the oldest record. '}
          {total.different > 0 && 'This page shows values of variables, which may be personal data.'}
        </p>
      </header>
      {findings.map(({ kind, reason, remedy }) => (
        <p key={kind} class="warning">
          {reason} {remedy}
        </p>
      ))}
      {notes.map((note) => (
        <p key={note} class="note">
          {note}
        </p>
      ))}
      <Counts processes={processes} />
      {processes
        .filter((process) => hasProblems(process) || process.notCompared.length > 0)
        .map((process, index) => (
          <article key={nameOf(process)} id={`process-${index}`}>
            <h2>{nameOf(process)}</h2>
            {process.causes.map((cause, place) => (
              <Cause
                key={place}
                cause={cause}
                rootId={process.processId}
                diagrams={diagrams}
                isOpenAtFirst={place === 0 && index < OPEN_DIAGRAMS}
              />
            ))}
            {process.obstacles.map(({ count, reason, processInstanceKeys }) => (
              <p key={reason} class="obstacle">
                <b>{number(count)} not repeated.</b> {reason}{' '}
                <span class="soft">For example: {processInstanceKeys.join(', ')}</span>
              </p>
            ))}
            {process.notCompared.map(({ count, subject, elementId, reason }, place) => (
              <p key={place} class="note">
                <b>Not compared in {number(count)} alike:</b> {subject} at '{elementId}' ({reason})
              </p>
            ))}
          </article>
        ))}
    </main>
  );
}

/** The number of processes whose first diagram is open initially. Further diagrams are drawn only when the user opens them. */
const OPEN_DIAGRAMS = 5;

/**
 * The table of counts for each process. A process with problems links to its section further down the page. Such processes come
 * first, so the row's index is also the section's index.
 */
function Counts({ processes }: { readonly processes: readonly ShadowProcess[] }) {
  const columns = Object.entries(COLUMNS) as [keyof typeof COLUMNS, string][];
  return (
    <table class="counts">
      <thead>
        <tr>
          <th>Process</th>
          {columns.map(([name, title]) => (
            <th key={name}>{title}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {processes.map((process, index) => (
          <tr key={nameOf(process)}>
            <td>
              {hasProblems(process) ? <a href={`#process-${index}`}>{nameOf(process)}</a> : nameOf(process)}
            </td>
            {columns.map(([name]) => (
              <td key={name} class={process[name] === 0 ? 'soft' : name}>
                {number(process[name])}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

followSystemTheme();
const place = document.getElementById('app');
const data = document.getElementById('report')?.textContent;
if (place !== null && data) render(<Page report={JSON.parse(data) as ShadowReport} />, place);
