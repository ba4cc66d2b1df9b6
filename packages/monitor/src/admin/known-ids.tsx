/** The IDs of deployed processes and decisions, and the fields that offer them. An ID that is not deployed yet can still be typed. */
import { containsWords } from '@grevy/api/search';
import { useState } from 'preact/hooks';
import { Checkbox } from '../parts/checkbox.js';
import { searchAll, useIdentityData } from './identity-data.js';

const MAX_OFFERED = 50;

/**
 * For each resource type: the path of the search that lists its resources, and the result fields that hold a resource's ID and
 * name.
 */
const SEARCHES: Readonly<Record<string, readonly [path: string, idName: string, nameName: string]>> = {
  PROCESS_DEFINITION: ['/process-definitions/search', 'processDefinitionId', 'name'],
  RESOURCE: ['/process-definitions/search', 'processDefinitionId', 'name'],
  DECISION_DEFINITION: ['/decision-definitions/search', 'decisionDefinitionId', 'name'],
  DECISION_REQUIREMENTS_DEFINITION: [
    '/decision-definitions/search',
    'decisionRequirementsId',
    'decisionRequirementsName',
  ],
};

/**
 * Returns the names of the deployed resources of a type, keyed by ID. They are undefined while they load, or if the type cannot be
 * listed.
 */
function useKnownIds(resourceType: string) {
  const search = SEARCHES[resourceType];
  const { value, rejection } = useIdentityData(search && resourceType, async (signal) => {
    const [path = '', idName = '', nameName = ''] = search ?? [];
    const items = await searchAll<Readonly<Record<string, string | null>>>(path, signal, {
      isLatestVersion: true,
    });
    const known = items.map((item) => [item[idName] ?? '', item[nameName] ?? ''] as const);
    return { resourceType, known: new Map(known.sort(([a], [b]) => a.localeCompare(b))) };
  });
  const known = value?.resourceType === resourceType ? value.known : undefined;
  return { known, isLoading: search !== undefined && known === undefined && rejection === undefined };
}

/** Returns the IDs of the resources that have the typed text as their ID, or else as their whole name. */
function idsNamed(known: ReadonlyMap<string, string> | undefined, typed: string): readonly string[] {
  if (known?.has(typed) === true) return [typed];
  return [...(known ?? [])].flatMap(([id, name]) =>
    typed !== '' && name.trim().toLowerCase() === typed.toLowerCase() ? id : [],
  );
}

function matching(known: Iterable<readonly [string, string]>, typed: string) {
  const hasWords = containsWords(typed);
  return [...known].filter((texts) => hasWords(...texts));
}

interface IdFieldProps {
  readonly label: string;
  readonly resourceType: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

export function IdField({ label, resourceType, value, onChange }: IdFieldProps) {
  const { known } = useKnownIds(resourceType);
  const typed = value.trim();
  const [named = typed] = idsNamed(known, typed);
  const offered = matching(known ?? [], typed);
  // The type RESOURCE also covers forms and scripts, which cannot be listed, so an unlisted ID of that type may still exist.
  const isUnknown = known !== undefined && resourceType !== 'RESOURCE' && typed !== '' && !known.has(typed);
  return (
    <>
      <label class="field">
        <span>{label}</span>
        <input
          list="known-ids"
          data-unfinished={named === typed ? undefined : `‘${typed}’ is a name. Enter its ID, ‘${named}’.`}
          autocapitalize="none"
          autocomplete="off"
          value={value}
          onInput={({ currentTarget }) => onChange(currentTarget.value)}
        />
        {isUnknown && <em>Nothing that you may see is deployed with this ID.</em>}
      </label>
      <datalist id="known-ids">
        {offered.slice(0, MAX_OFFERED).map(([id, name]) => (
          <option key={id} value={id}>
            {name}
          </option>
        ))}
      </datalist>
    </>
  );
}

interface IdChecklistProps {
  readonly legend: string;
  /** The placeholder of the input in which the user filters the list or types a new ID. */
  readonly placeholder: string;
  readonly resourceType: string;
  readonly chosen: readonly string[];
  readonly onChange: (chosen: readonly string[]) => void;
}

export function IdChecklist({ legend, placeholder, resourceType, chosen, onChange }: IdChecklistProps) {
  const { known, isLoading } = useKnownIds(resourceType);
  const [text, setText] = useState('');
  const typed = text.trim();
  const found = matching(known ?? [], typed);
  const offered = found.slice(0, MAX_OFFERED).map(([id]) => id);
  const named = idsNamed(known, typed);
  // Enter ticks only what the text clearly means. A part of a name could also be an ID that is not deployed yet.
  const meant = named.length === 1 ? named[0] : found.length === 0 && !isLoading ? typed : undefined;
  const isTicked = typed === '' || chosen.includes(typed) || found.some(([id]) => chosen.includes(id));
  // The chosen items stay visible, whatever is typed.
  const ids = new Set([
    ...chosen.filter((id) => !offered.includes(id)),
    ...offered,
    ...(typed === '' || named.length > 0 ? named : [typed]),
  ]);
  const toggle = (id: string, isChecked: boolean) => {
    onChange(isChecked ? [...chosen, id] : chosen.filter((each) => each !== id));
    if (isChecked && (id === typed || id === meant)) setText('');
  };
  return (
    <fieldset class="permissions checklist">
      <legend>{legend}</legend>
      <input
        aria-label={placeholder}
        placeholder={placeholder}
        data-unfinished={
          isTicked
            ? undefined
            : `You have typed ‘${typed}’, but ticked nothing for it. Tick it, or clear the field.`
        }
        autocapitalize="none"
        autocomplete="off"
        value={text}
        onInput={({ currentTarget }) => setText(currentTarget.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || typed === '') return;
          // Without this, Enter would submit the dialog and grant the role before the typed ID is added.
          event.stopPropagation();
          if (meant !== undefined && !chosen.includes(meant)) toggle(meant, true);
        }}
      />
      <div>
        {[...ids].map((id) => {
          const name = known?.get(id);
          const remark = name === undefined ? known && 'not deployed' : name !== '' && name !== id && id;
          return (
            <Checkbox
              key={id}
              isChecked={chosen.includes(id)}
              onChange={(isChecked) => toggle(id, isChecked)}
            >
              <span>
                <bdi>{name || id}</bdi> <bdi class="soft">{remark}</bdi>
              </span>
            </Checkbox>
          );
        })}
        {found.length > MAX_OFFERED && (
          <p class="soft">{found.length - MAX_OFFERED} more. Type a part of the name.</p>
        )}
      </div>
    </fieldset>
  );
}
