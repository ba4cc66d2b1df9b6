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

For each BPMN 2.0 symbol, Grevy either executes it, accepts it without effect, or rejects the deployment. [Moving from Camunda 8](../guides/moving-from-camunda.md#what-is-missing) lists the Camunda features that are missing, and [\`grevy check\`](cli.md#check-models) checks your own models.`;

const EVENTS_INTRODUCTION = `## Events

✓ executed · ○ accepted, acts as a none event · ◐ accepted, one of the definitions wins · – accepted, never triggered · ✗ rejected

An embedded sub-process must have exactly one start event, a none start event.`;

const WARNINGS = `## Warnings

A deployment succeeds with a warning, which says what happens instead, for:

- Unknown \`zeebe:\` extensions, and known ones on an element that does not apply them.
- Camunda 7 extensions that carry behavior, such as \`camunda:class\`.
- Standard loop markers, loop cardinality, default flows and conditions outside of gateways, \`bpmn:script\`, performers, data assignments and DMN decision services.
- Calls of FEEL functions that do not exist with those arguments, and therefore give null.
- Expressions without variables that always fail, and forms that cannot be shown.
- Cycles with a start date, which [do not keep their day and time](../guides/messages-and-timers.md#run-a-process-on-a-schedule).
- Elements that a partly drawn diagram [does not show](cli.md#lay-out-diagrams).
- Calls of \`completed by\` that name no user task of the process, and calls of it or of \`started by\` in a decision or a form.
- Calls of \`caught error\` outside of the output mappings of an error boundary event or an error start event.

Processes that are not executable are not checked. A deployment reports at most 1,000 warnings, and the gateway also logs them.

| Deployed with | Warnings appear |
| --- | --- |
| \`grevy deploy\`, \`zbctl deploy\` | On standard error as \`note: …\`, or as \`warnings\` with \`grevy deploy --json\`. The exit code is still 0. |
| The monitor | In a dialog |
| \`client.deployResource\` | As \`warnings\` in the result; \`omittedWarnings\` counts any that did not fit |
| The REST API | As \`warnings\` in the first item of \`deployments\` for each file, with \`resourceName\`, \`elementId\`, \`line\` and \`message\` |
| Other gRPC clients | As a JSON list of up to 6 KB (3.5 KB through a proxy) in the trailer \`grevy-warnings\`; \`grevy-warnings-omitted\` counts the rest |`;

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
