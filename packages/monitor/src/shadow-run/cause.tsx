/** Shows one cause of differences in a shadow run: its example instances, and the selected example on the diagram. */
import type { DifferenceCause, DifferenceExample, ShadowReport } from '@grevy/testing/replay';
import { useState } from 'preact/hooks';
import type { Marks } from '../diagram/canvas.js';
import { ReportDiagram } from '../diagram/report-diagram.js';

export interface CauseProps {
  readonly cause: DifferenceCause;
  readonly rootId: string;
  readonly diagrams: ShadowReport['diagrams'];
  readonly isOpenAtFirst: boolean;
}

export function Cause({ cause, rootId, diagrams, isOpenAtFirst }: CauseProps) {
  const { count, summary, processId, elementId, examples } = cause;
  const [isOpen, setOpen] = useState(isOpenAtFirst);
  const [example, setExample] = useState(examples[0]);
  return (
    <details class="cause" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <b class="bad">{count.toLocaleString('en')} different</b>
        {elementId !== '' && (
          <>
            {' '}
            at <code>{elementId}</code>
            {processId !== rootId && ` in the called process ${processId}`}
          </>
        )}
        : {summary}
      </summary>
      {isOpen && example !== undefined && (
        <>
          <div class="examples" role="group" aria-label="Examples">
            {examples.map((each) => (
              <button
                key={each.processInstanceKey}
                type="button"
                aria-pressed={each === example}
                onClick={() => setExample(each)}
              >
                {each.processInstanceKey}
              </button>
            ))}
            <span class="soft">
              Version {example.version}, {example.time}
            </span>
          </div>
          <dl>
            <dt class="recorded">The source</dt>
            <dd>{example.recorded}</dd>
            <dt class="replayed">Grevy</dt>
            <dd>{example.replayed}</dd>
          </dl>
          <ReportDiagram
            key={example.processInstanceKey}
            xml={diagrams[example.processDefinitionKey] ?? ''}
            name={processId}
            focus={elementId}
            marks={marksOf(example, elementId)}
            badges={[]}
          />
          <p class="legend soft">
            <span class="shared">both</span>
            <span class="differs">first difference</span>
            {example.recordedNextId !== undefined && <span class="recorded">only the source</span>}
            {example.replayedNextId !== undefined && <span class="replayed">only Grevy</span>}
          </p>
        </>
      )}
    </details>
  );
}

function marksOf(
  { sharedPath, recordedNextId, replayedNextId }: DifferenceExample,
  elementId: string,
): Marks {
  const marked = [
    ...sharedPath.map((id) => [id, 'shared'] as const),
    [elementId, 'differs'],
    [recordedNextId, 'recorded'],
    [replayedNextId, 'replayed'],
  ] as const;
  return Object.fromEntries(marked.flatMap(([id, mark]) => (id === undefined ? [] : [[id, [mark]]])));
}
