/** The editor for a migration's mapping: the diagrams of both versions, and a table of each element's target. */
import { useState } from 'preact/hooks';
import type { Badge } from '../diagram/badges.js';
import { Diagram } from '../diagram/diagram.js';
import type { Model } from '../diagram/model.js';
import { counted, numberText } from '../format/numbers.js';
import { ListTable } from '../parts/list-table.js';
import { mappableIn, type Proposal } from './proposal.js';

/** The target element ID for each source element ID. An empty string leaves the element unmapped. */
export type Mapping = ReadonlyMap<string, string>;

export interface MappingProps {
  readonly source: Model;
  readonly target: Model;
  readonly mapping: Mapping;
  /** The number of tokens that the selected instances have at each source element. */
  readonly tokens: ReadonlyMap<string, number>;
  /** The ID of the selected source element. */
  readonly selectedId: string | undefined;
  readonly onSelect: (sourceId: string | undefined) => void;
  readonly onMap: (sourceId: string, targetId: string) => void;
}

export function SideBySide(props: MappingProps & { sourceName: string; targetName: string }) {
  const { source, target, mapping, tokens, selectedId, onSelect, onMap, sourceName, targetName } = props;
  const changed = [...source.elements.keys()].filter((id) => mapping.get(id) !== id);
  const targetIdOf = (id: string | undefined) => mapping.get(id ?? '') ?? '';
  const isLost = (id: string) => targetIdOf(id) === '' && tokens.has(id);
  const focusId = selectedId ?? [...tokens.keys()].find(isLost) ?? [...tokens.keys()].at(-1);
  const marksOf = (marks: readonly (readonly [string, string])[], pickedId: string | undefined) => ({
    ...Object.fromEntries(marks.map(([id, mark]) => [id, [mark]])),
    ...(pickedId !== undefined && { [pickedId]: ['m-active', 'is-selected'] }),
  });
  const badgeOf = (sourceId: string, elementId: string): Badge => ({
    elementId,
    kind: isLost(sourceId) ? 'incident' : 'active',
    shown: tokens.get(sourceId) ?? 0,
  });
  const mapTo = (targetId: string | undefined) => {
    const type = target.elements.get(targetId ?? '')?.type;
    if (selectedId === undefined || targetId === undefined) return;
    if (type === source.elements.get(selectedId)?.type) onMap(selectedId, targetId);
  };
  return (
    <div class="side-by-side">
      <div>
        <h3>Source: {sourceName}</h3>
        <Diagram
          model={source}
          look="whole"
          framing="detail"
          marks={marksOf(
            changed.map((id) => [id, isLost(id) ? 'm-incident' : 'm-idle']),
            selectedId,
          )}
          badges={[...tokens.keys()].map((id) => badgeOf(id, id))}
          focus={focusId}
          onPick={(id) => onSelect(source.elements.has(id ?? '') ? id : undefined)}
          label={`Diagram of the source, ${sourceName}`}
        />
      </div>
      <div>
        <h3>Target: {targetName}</h3>
        <Diagram
          model={target}
          look="whole"
          framing="detail"
          marks={marksOf(
            changed.map((id) => [targetIdOf(id), 'm-idle']),
            targetIdOf(selectedId),
          )}
          badges={[...tokens.keys()].map((id) => badgeOf(id, targetIdOf(id)))}
          focus={targetIdOf(focusId) || undefined}
          onPick={mapTo}
          label={`Diagram of the target, ${targetName}`}
        />
      </div>
    </div>
  );
}

export function MappingTable(props: MappingProps & { proposals: ReadonlyMap<string, Proposal> }) {
  const { source, target, mapping, proposals, tokens, selectedId, onSelect, onMap } = props;
  const [showsAll, setShowsAll] = useState(false);
  const candidates = mappableIn(target);
  const all = mappableIn(source);
  const isChanged = (id: string) =>
    mapping.get(id) !== id ||
    proposals.get(id)?.targetId !== id ||
    source.flows.get(id)?.target !== target.flows.get(id)?.target;
  const rows = all.filter(({ id }) => showsAll || isChanged(id) || tokens.has(id) || id === selectedId);
  const reasonOf = (id: string) => {
    const proposal = proposals.get(id);
    if (proposal === undefined && mapping.get(id) === '') return 'No match';
    return proposal?.targetId === mapping.get(id) ? proposal?.reason : 'Manual';
  };
  return (
    <section aria-label="Mapping">
      <ListTable
        class="mapping"
        headings={['Source element', ['Tokens', 'r'], 'Target element', ['Match', 'wide-only']]}
      >
        {rows.map(({ id, name, type }) => (
          <tr key={id} class={id === selectedId ? 'on' : ''}>
            <td class="wraps" title={id}>
              {name}
            </td>
            <td class={mapping.get(id) === '' && tokens.has(id) ? 'r red' : 'r'}>
              {tokens.has(id) && numberText(tokens.get(id) ?? 0)}
            </td>
            <td>
              <select
                aria-label={`Target of ${name}`}
                value={mapping.get(id)}
                onFocus={() => onSelect(id)}
                onChange={({ currentTarget }) => onMap(id, currentTarget.value)}
              >
                <option value="">Not mapped</option>
                {candidates
                  .filter((candidate) => candidate.type === type)
                  .map((candidate) => (
                    <option key={candidate.id} value={candidate.id}>
                      {candidate.name}
                      {candidate.id !== id && candidate.id !== candidate.name && ` (${candidate.id})`}
                    </option>
                  ))}
              </select>
            </td>
            <td class="soft wide-only">{reasonOf(id)}</td>
          </tr>
        ))}
      </ListTable>
      {rows.length < all.length && (
        <button type="button" class="link add-variable" onClick={() => setShowsAll(true)}>
          Show {counted(all.length - rows.length, 'unchanged element')}
        </button>
      )}
    </section>
  );
}
