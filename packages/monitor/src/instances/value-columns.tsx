/**
 * The columns of an instance list that show variable values: the values that matched the search, and the variables that the URL
 * names as `columns=a,b.c`.
 */
import type { ValueMatch } from '@grevy/api';
import { variableNamesIn } from '@grevy/api/history-exports';
import { MAX_VARIABLE_COLUMNS } from '@grevy/api/limits';
import type { SearchWord } from '@grevy/api/search';
import { useState } from 'preact/hooks';
import { setQuery, useAddress } from '../address.js';
import { Dialog } from '../parts/dialog.js';
import { Field } from '../parts/field.js';
import { closeDialog } from '../parts/stage.js';
import type { FoundInstances } from './use-found-instances.js';

export function chosenColumns(query: URLSearchParams): readonly string[] {
  return [...new Set(variableNamesIn(query.get('columns') ?? ''))];
}

export function ColumnsDialog() {
  const [text, setText] = useState(chosenColumns(useAddress().query).join(', '));
  const names = variableNamesIn(text);
  const isTooMany = names.length > MAX_VARIABLE_COLUMNS;
  const apply = () => {
    setQuery({ columns: names.join(',') });
    closeDialog();
  };
  return (
    <Dialog
      title="Columns"
      subtitle="The link to this list and saved views keep the columns."
      foot={
        <button type="button" class="primary" disabled={isTooMany} onClick={apply}>
          Apply
        </button>
      }
    >
      <Field
        label="Variables"
        value={text}
        onChange={setText}
        hint="Names with commas between them, such as total, customer.city"
      />
      {isTooMany && <p class="red">A list can show up to {MAX_VARIABLE_COLUMNS} variables.</p>}
    </Dialog>
  );
}

export interface ValueColumns {
  readonly hasMatches: boolean;
  readonly names: readonly string[];
  readonly words: readonly SearchWord[];
  readonly matchesOf: (processInstanceKey: string) => readonly ValueMatch[];
  readonly textOf: (processInstanceKey: string, name: string) => string | undefined;
}

export function valueColumnsOf(
  names: readonly string[],
  { exact, wider, words }: FoundInstances,
): ValueColumns {
  const matches = wider?.valueSearch?.matches ?? [];
  const variables = [...(wider?.variables ?? []), ...(exact?.variables ?? [])];
  const texts = new Map(
    variables.map(({ processInstanceKey, name, text }) => [`${processInstanceKey} ${name}`, text]),
  );
  return {
    hasMatches: matches.length > 0,
    names,
    words,
    matchesOf: (key) => matches.filter(({ processInstanceKey }) => processInstanceKey === key),
    textOf: (key, name) => texts.get(`${key} ${name}`),
  };
}

export function ValueHeads({ columns: { hasMatches, names } }: { columns: ValueColumns }) {
  return (
    <>
      {hasMatches && <th>Match</th>}
      {names.map((name) => (
        <th key={name}>{name}</th>
      ))}
    </>
  );
}

export function ValueCells({ columns, instanceKey }: { columns: ValueColumns; instanceKey: string }) {
  const matches = columns.matchesOf(instanceKey);
  return (
    <>
      {columns.hasMatches && (
        <td class="c-match" title={matches.map(({ name, text }) => `${name}: ${text}`).join('\n')}>
          {matches.map(({ name, text }, index) => (
            <span key={index}>
              <span class="soft">{name}</span>{' '}
              <bdi>
                <Marked text={text} words={columns.words} />
              </bdi>{' '}
            </span>
          ))}
        </td>
      )}
      {columns.names.map((name) => {
        const text = columns.textOf(instanceKey, name);
        return (
          <td key={name} class="c-value" title={text}>
            <span class="soft value-name">{name} </span>
            <bdi>{text}</bdi>
          </td>
        );
      })}
    </>
  );
}

function Marked({ text, words }: { text: string; words: readonly SearchWord[] }) {
  const [word, ...others] = words;
  if (word === undefined) return <>{text}</>;
  const span = word.spanIn(text);
  if (span === undefined) return <Marked text={text} words={others} />;
  return (
    <>
      <Marked text={text.slice(0, span[0])} words={others} />
      <mark>{text.slice(...span)}</mark>
      <Marked text={text.slice(span[1])} words={others} />
    </>
  );
}
