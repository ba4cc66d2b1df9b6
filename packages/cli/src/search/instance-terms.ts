/** What process instances can be searched for. */
import { UsageFailure } from '../terminal/failure.js';
import {
  containing,
  dateCondition,
  integerCondition,
  keyCondition,
  textCondition,
  variableValue,
} from './conditions.js';
import type { Filter, Terms } from './search-line.js';

const STATES: Readonly<Record<string, Filter>> = {
  active: { state: 'ACTIVE' },
  incident: { hasIncident: true },
  completed: { state: 'COMPLETED' },
  canceled: { state: 'TERMINATED' },
};

export const INSTANCE_TERMS: Terms = {
  named: {
    state: { value: 'STATE', meaning: Object.keys(STATES).join(', '), filter: stateFilter },
    process: {
      value: 'ID',
      meaning: 'id of the process; * is a wildcard',
      filter: (value) => ({ processDefinitionId: textCondition(value) }),
    },
    version: {
      value: 'NUMBER',
      meaning: 'version of the process',
      filter: (value, term) => ({ processDefinitionVersion: integerCondition(value, term) }),
    },
    key: {
      value: 'KEY',
      meaning: 'key of the instance',
      filter: (value, term) => ({ processInstanceKey: keyCondition(value, term) }),
    },
    parent: {
      value: 'KEY',
      meaning: 'key of the instance that called it, or none',
      filter: (value, term) => ({
        parentProcessInstanceKey: value === 'none' ? { $exists: false } : keyCondition(value, term),
      }),
    },
    element: {
      value: 'ID',
      meaning: 'id of an element that is active, or was',
      filter: (value) => ({ elementId: textCondition(value) }),
    },
    error: {
      value: 'TEXT',
      meaning: 'part of the message of an incident',
      filter: (value) => ({ errorMessage: containing(value) }),
    },
    started: {
      value: 'DATE',
      meaning: 'day, or time with < or >, of the start: >2026-12-01',
      filter: (value, term) => ({ startDate: dateCondition(value, term) }),
    },
    ended: {
      value: 'DATE',
      meaning: 'the same for the end',
      filter: (value, term) => ({ endDate: dateCondition(value, term) }),
    },
  },
  variable: (name, value) => ({ variables: [{ name, value: variableValue(value) }] }),
  ofNumber: 'key',
  ofWord: 'process',
};

function stateFilter(value: string): Filter {
  const filters = value.split(',').map((name) => {
    const state = name.trim().toLowerCase().replace('cancelled', 'canceled');
    const filter = Object.hasOwn(STATES, state) ? STATES[state] : undefined;
    if (filter !== undefined) return filter;
    throw new UsageFailure(`There is no state "${name}"; there are: ${Object.keys(STATES).join(', ')}`);
  });
  const [only = {}, second] = filters;
  return second === undefined ? only : { $or: filters };
}
