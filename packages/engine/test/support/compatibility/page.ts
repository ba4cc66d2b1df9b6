// Writes the page about BPMN, and finds the statements that no transcript shows.
import { EVENT_CELLS, EVENT_TYPES, POSITIONS, type CellState, type EventCell } from './events.js';
import { TranscriptEvidence } from './evidence.js';
import { GROUPS, type Proof, type SymbolRow } from './symbols.js';

const MARKS: Readonly<Record<CellState, string>> = {
  executed: '✓',
  'acts as none': '○',
  'one definition wins': '◐',
  'never triggered': '–',
  rejected: '✗',
};

export interface CompatibilityPage {
  readonly text: string;
  /** What no transcript shows. */
  readonly unproven: readonly string[];
}

export function compatibilityPage(): CompatibilityPage {
  const transcripts = TranscriptEvidence.read();
  const rows = [...GROUPS.flatMap((group) => group.rows), ...EVENT_CELLS.map(rowOfEvent)];
  const groups = GROUPS.map((group) => {
    const lines = [...new Set(group.rows.map((row) => row.behaviour))].map((behaviour) => [
      behaviour,
      group.rows
        .filter((row) => row.behaviour === behaviour)
        .map((row) => row.symbol)
        .join('; '),
    ]);
    return `## ${group.title}\n\n${table(['Behavior', 'Symbols'], lines)}`;
  });
  const events = table(['Event', ...POSITIONS], EVENT_TYPES.map(overviewRow));
  return {
    text: `${[INTRODUCTION, ...groups, EVENTS_INTRODUCTION, events, WARNINGS].join('\n\n')}\n`,
    unproven: rows.filter(({ proof }) => !isShown(transcripts, proof)).map(({ symbol }) => symbol),
  };
}

const GENERATED = '<!-- Generated from the golden transcripts by `node scripts/compatibility.mjs`. -->';

const INTRODUCTION = `# BPMN

${GENERATED}

This page lists what Grevy does with each BPMN 2.0 symbol. Grevy either executes it, accepts it without effect, or rejects the deployment. [Differences from Camunda 8](camunda-differences.md#what-is-missing) lists the Camunda features that are missing, and [\`grevy check\`](cli.md#check-models) checks your own models.`;

const EVENTS_INTRODUCTION = `## Events

Each row of the table is a type of event, and each column is a position in the process. The marks mean:

- ✓ The event is executed.
- ○ The deployment is accepted, but the event acts as a none event.
- ◐ The deployment is accepted, but only one of the event's definitions takes effect.
- – The deployment is accepted, but the event is never triggered.
- ✗ The deployment is rejected.

An embedded sub-process must have exactly one start event, which must be a none start event.`;

const WARNINGS = `## Warnings

Some models can be deployed, although a part of them does not do what its author may expect. The deployment then succeeds with a warning that says what happens instead. You get a warning for:

- Unknown \`zeebe:\` extensions, and known extensions on an element where they have no effect.
- Camunda 7 extensions that carry behavior, such as \`camunda:class\`.
- Constructs that Grevy ignores: standard loop markers, loop cardinality, default flows and conditions outside of gateways, \`bpmn:script\`, performers, data assignments and DMN decision services.
- Calls of a FEEL function that does not exist, or that does not take those arguments. Such a call gives null.
- Expressions that read no variables and always fail.
- Forms that cannot be shown.
- Timer cycles with a start date, which [do not keep their day and time](../guides/messages-and-timers.md#run-a-process-on-a-schedule).
- Elements that are in the XML but [missing from the file's diagram](cli.md#lay-out-diagrams).
- Calls of the FEEL function [\`completed by\`](feel.md#people) whose argument names no user task of the process.
- Calls of \`completed by\` or \`started by\` in a decision or a form, where these functions give null.
- Calls of the FEEL function [\`caught error\`](feel.md#caught-errors) outside of the output mappings of an error boundary event or an error start event.

Processes that are not executable are not checked. A deployment reports at most 1,000 warnings, and the gateway also logs them. Where you see the warnings depends on how you deploy:

| Deployed with | Warnings appear |
| --- | --- |
| \`grevy deploy\`, \`zbctl deploy\` | On standard error as \`note: …\`, or as \`warnings\` with \`grevy deploy --json\`. The exit code is still 0. |
| The monitor, Grevy's web page for operators | In a dialog |
| \`client.deployResource\` | As \`warnings\` in the result; \`omittedWarnings\` counts any that did not fit |
| The REST API | As \`warnings\` in the first item of \`deployments\` for each file, with \`resourceName\`, \`elementId\`, \`line\` and \`message\` |
| Other gRPC clients | As a JSON list of up to 6 KB (3.5 KB through a proxy) in the gRPC trailer \`grevy-warnings\`. The trailer \`grevy-warnings-omitted\` counts the warnings that did not fit. |`;

function rowOfEvent({ eventType, position, detail, state, proof }: EventCell): SymbolRow {
  const symbol = `${eventType} event, ${position}${detail === undefined ? '' : `: ${detail}`}`;
  return { symbol, behaviour: state, proof };
}

function overviewRow(eventType: string): string[] {
  return [
    eventType,
    ...POSITIONS.map((position) =>
      cellsOf(eventType, position)
        .map(({ state, detail }) => (detail === undefined ? MARKS[state] : `${MARKS[state]} ${detail}`))
        .join(', '),
    ),
  ];
}

function cellsOf(eventType: string, position: string): readonly EventCell[] {
  return EVENT_CELLS.filter((cell) => cell.eventType === eventType && cell.position === position);
}

function isShown(evidence: TranscriptEvidence, proof: Proof): boolean {
  if (proof.kind === 'run') return evidence.elements.some(proof.matches);
  return evidence.isRejected.get(proof.file) === (proof.kind === 'refused');
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n');
}
