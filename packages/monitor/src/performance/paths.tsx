/** Lists the most common paths of completed instances, and shows the selected path on the diagram. */
import type { CommonPath, CommonPaths } from '@grevy/api';
import { useState } from 'preact/hooks';
import { toInstance } from '../address.js';
import { Diagram } from '../diagram/diagram.js';
import { type Model, modelOf } from '../diagram/model.js';
import { counted, numberText } from '../format/numbers.js';
import { never, useQuery } from '../server/use-query.js';
import { percentileText, percentText } from './figures.js';
import { Section } from './section.js';

interface PathsProps {
  readonly processDefinitionId: string;
  readonly common: CommonPaths;
}

export function Paths({ processDefinitionId, common }: PathsProps) {
  const { instances, sampledInstances, paths } = common;
  const [chosenId, choose] = useState<string | undefined>(undefined);
  const rows = paths.map((path) => {
    const flows = path.sequenceFlowIds.toSorted().join(' ');
    const id = [flows, ...path.elements.map(({ elementId }) => elementId).sort()].join();
    return { ...path, id, flows, steps: stepsOf(path) };
  });
  const chosen = rows.find(({ id }) => id === chosenId) ?? rows[0];
  const key = chosen?.processDefinitionKey;
  const model = useQuery(key, () => modelOf(key ?? ''), never).value;
  const isSampled = sampledInstances < instances;
  const about = isSampled ? '≈ ' : '';
  const others = instances - paths.reduce((sum, path) => sum + path.instances, 0);
  const csv = [
    ['Path', 'Sequence flows', isSampled ? 'Instances (estimate)' : 'Instances', 'Median (approx. ms)'],
    ...rows.map((row) => [row.steps, row.flows, row.instances, row.p50Ms]),
  ];
  return (
    <Section title="Most common paths" processDefinitionId={processDefinitionId} csv={csv}>
      {chosen === undefined ? (
        <p class="soft">No completed instances in this period.</p>
      ) : (
        <>
          <p class="soft">
            {isSampled ? `Estimated from ${numberText(sampledInstances)} of ` : 'Based on '}
            {counted(instances, 'completed instance')}. The order of parallel branches and the number of loop
            iterations are ignored.
            {others >= rows.length && ` ${about}${numberText(others)} took other paths.`}
          </p>
          <ol class="paths">
            {rows.map((row) => (
              <li key={row.id} class={row === chosen ? 'on' : ''}>
                <label>
                  <input type="radio" name="path" checked={row === chosen} onChange={() => choose(row.id)} />
                  <b class="num">
                    {about}
                    {percentText((100 * row.instances) / instances)}
                  </b>
                  <span>{row.steps}</span>
                </label>
                <span class="soft num">
                  {about}
                  {counted(row.instances, 'instance')} · median {percentileText(row.p50Ms)} ·{' '}
                  <a class="link" href={toInstance(row.processInstanceKey)}>
                    View example
                  </a>
                </span>
              </li>
            ))}
          </ol>
          <Diagram
            model={model}
            look="one"
            marks={Object.fromEntries(idsOn(chosen, model).map((id) => [id, ['m-done']]))}
            badges={[]}
            focus={undefined}
            onPick={() => undefined}
            label="Diagram of the chosen path"
          />
        </>
      )}
    </Section>
  );
}

/** Returns the IDs of a path's elements, and of its sequence flows that connect these elements in the shown version. */
function idsOn({ sequenceFlowIds, elements }: CommonPath, model: Model | undefined): readonly string[] {
  const elementIds = elements.map(({ elementId }) => elementId);
  const flowIds = sequenceFlowIds.filter((id) => {
    const flow = model?.flows.get(id);
    return flow !== undefined && elementIds.includes(flow.source) && elementIds.includes(flow.target);
  });
  return [...elementIds, ...flowIds];
}

/**
 * Formats a path as a chain of element names. It leaves out gateways and unnamed start and end events, which add no information.
 */
function stepsOf({ sequenceFlowIds, elements }: CommonPath): string {
  if (sequenceFlowIds.length === 0) return 'No sequence flow was taken';
  return elements
    .filter(({ name, type }) => !(name ? /Gateway$/ : /Gateway$|^(start|end)Event$/).test(type ?? ''))
    .map(({ elementId, name }) => name || elementId)
    .join(' → ');
}
