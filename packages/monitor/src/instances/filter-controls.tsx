/**
 * Controls for filtering instances without the search syntax. Each control writes its term into the search box, which therefore
 * always shows the whole filter.
 */
import { lineOf, literalValue, type Operator, type Term } from '@grevy/api/search';
import { useState } from 'preact/hooks';
import { setQuery, useAddress } from '../address.js';
import { STATE_WORDS } from '../format/states.js';
import { Dialog } from '../parts/dialog.js';
import { Field } from '../parts/field.js';
import { Select, SelectField } from '../parts/select.js';
import { closeDialog, openDialog } from '../parts/stage.js';
import { DEFAULT_FILTER, filterTextOf, parsedFilter, queryOf, valueOfTerm, withoutTerms } from './filter.js';

const STATES: Readonly<Record<string, string>> = {
  active: STATE_WORDS.active,
  incident: STATE_WORDS.incident,
  suspended: STATE_WORDS.suspended,
  completed: STATE_WORDS.completed,
  canceled: STATE_WORDS.canceled,
  any: 'Any state',
};

/**
 * Shows the state selector and the "Add filter" button.
 * @param text the text of the search box, or undefined for the default filter
 */
export function FilterControls({ text = DEFAULT_FILTER }: { text: string | undefined }) {
  const state = valueOfTerm(text, 'state') ?? 'any';
  return (
    <>
      <Select
        label="State"
        options={Object.entries({ ...STATES, [state]: STATES[state] ?? state })}
        value={state}
        onChange={(chosen) => setQuery({ q: queryOf(`state:${chosen} ${withoutTerms(text, 'state')}`) })}
      />
      <button type="button" onClick={() => openDialog(<AddFilter />)}>
        Add filter…
      </button>
    </>
  );
}

interface Field {
  readonly label: string;
  /** The label of each comparison, keyed by its search syntax, in which `_` stands for the value. */
  readonly comparisons: Readonly<Record<string, string>>;
  readonly isDate?: true;
}

const MATCHES = { _: 'is', '_*': 'begins with', '*_*': 'contains' };
const DAYS = { _: 'on', '>=_': 'on or after', '<_': 'before' };
const VARIABLE: Field = {
  label: 'Variable',
  comparisons: { ...MATCHES, '!=_': 'is not', '>_': 'is greater than', '<_': 'is less than' },
};

/** The fields that the "Add filter" dialog offers, keyed by the name of their search term. */
const FIELDS: Readonly<Record<string, Field>> = {
  var: VARIABLE,
  case: { label: 'Case name', comparisons: { _: 'contains' } },
  anywhere: { label: 'Any value', comparisons: MATCHES },
  businessId: { label: 'Business ID', comparisons: MATCHES },
  tag: { label: 'Tag', comparisons: { _: 'is' } },
  error: { label: 'Error message', comparisons: { _: 'contains' } },
  started: { label: 'Started', comparisons: DAYS, isDate: true },
  ended: { label: 'Ended', comparisons: DAYS, isDate: true },
};

function AddFilter() {
  const [name, setName] = useState('var');
  const [variable, setVariable] = useState('');
  const [comparison, setComparison] = useState('_');
  const [value, setValue] = useState('');
  const field = FIELDS[name] ?? VARIABLE;
  const isFilled = value.trim() !== '' && (field !== VARIABLE || variable.trim() !== '');
  const term = lineOf([termOf(name, variable.trim(), comparison, value.trim())]);
  const line = `${filterTextOf(useAddress().query) ?? DEFAULT_FILTER} ${term}`;
  const problem = isFilled ? parsedFilter(line).validationError : undefined;
  const add = () => {
    setQuery({ q: queryOf(line) });
    closeDialog();
  };
  return (
    <Dialog
      title="Add filter"
      foot={
        <button type="button" class="primary" disabled={!isFilled || problem !== undefined} onClick={add}>
          Add
        </button>
      }
    >
      <SelectField
        label="Filter by"
        value={name}
        options={Object.entries(FIELDS).map(([each, { label }]) => [each, label])}
        onChange={(chosen) => {
          setName(chosen);
          setComparison('_');
          setValue('');
        }}
      />
      {field === VARIABLE && (
        <Field label="Name, such as total or customer.city" value={variable} onChange={setVariable} />
      )}
      <SelectField
        label="Comparison"
        value={comparison}
        options={Object.entries(field.comparisons)}
        onChange={setComparison}
      />
      <Field
        label={field.isDate ? 'Day' : 'Value'}
        kind={field.isDate ? 'date' : 'text'}
        value={value}
        onChange={setValue}
      />
      {isFilled && <p class={problem === undefined ? 'soft' : 'red'}>{problem ?? <code>{term}</code>}</p>}
    </Dialog>
  );
}

function termOf(name: string, variable: string, comparison: string, typed: string): Term {
  const [before = '', after = ''] = comparison.split('_');
  const isLiteral = after === '' && (name === 'var' || name === 'anywhere');
  const text = isLiteral ? literalValue(typed) : typed;
  if (name !== 'var') return { name, value: before + text + after };
  const isOperator = /[<>=]/.test(before);
  return {
    name: `var.${variable}`,
    operator: isOperator ? (before as Operator) : '=',
    value: isOperator ? text : before + text + after,
  };
}
