/** The search terms for process instances. */
import { keyCondition, keysOf, textCondition } from './conditions.js';
import { dateTerm, idTerm, integerTerm, keyTerm, partOfTextTerm } from './field-terms.js';
import { SearchError } from './search-error.js';
import { type Filter, FIND, type Terms } from './terms.js';
import { anyValueFilter, variableFilter } from './value-terms.js';
import { TENANT_TERM } from './tenant-term.js';

const STATES: Readonly<Record<string, Filter>> = {
  active: { state: 'ACTIVE' },
  incident: { state: 'ACTIVE', hasIncident: true },
  suspended: { state: 'SUSPENDED' },
  completed: { state: 'COMPLETED' },
  canceled: { state: 'TERMINATED' },
  any: {},
};

/** Active and suspended instances. */
export const RUNNING_INSTANCES: Filter = { endDate: { $exists: false } };

/** The states that `state:` accepts. */
export const INSTANCE_STATE_NAMES = Object.keys(STATES);

/** The variable that `business:` searches. */
export const BUSINESS_KEY = 'businessKey';

/**
 * The search term `case:`, which matches words in the display name of a case. `instanceSearchOf` removes it from the REST filter,
 * which has no such field.
 */
export const CASE = 'case';

/** The search term that matches parts of values. `instanceSearchOf` removes it from the filter, which has no such field. */
export const CONTAINS = 'contains';

export const INSTANCE_TERMS: Terms = {
  named: {
    [FIND]: {
      value: 'VALUE',
      meaning: 'id of a process, or else a business id, a tag or the value of any variable',
      isCommonWord: true,
      filter: (value) => anyValueFilter(value, false),
    },
    [CASE]: {
      value: 'WORDS',
      meaning: 'words or parts of words in the name of the case, in any letter case',
      isText: true,
      isCommonWord: true,
      isOnlyForLists: true,
      filter: (value) => ({ [CASE]: [value] }),
    },
    [CONTAINS]: {
      value: 'WORDS',
      meaning: 'parts of any values, also within objects and lists, in any letter case',
      isCommonWord: true,
      isCommonVariable: true,
      isOnlyForLists: true,
      filter: (value) => ({ [CONTAINS]: [value] }),
    },
    anywhere: {
      value: 'VALUE',
      meaning: 'a whole value, also within objects and lists; it reads every variable',
      isCommonWord: true,
      filter: (value) => anyValueFilter(value, true),
    },
    state: { value: 'STATE', meaning: Object.keys(STATES).join(', '), filter: stateFilter },
    process: idTerm('processDefinitionId', 'id of the process; * is a wildcard'),
    tenant: TENANT_TERM,
    version: integerTerm('processDefinitionVersion', 'version of the process'),
    versionTag: {
      value: 'TAG',
      meaning: 'version tag of the process',
      isText: true,
      isCommonWord: true,
      filter: (value) => ({ processDefinitionVersionTag: textCondition(value) }),
    },
    businessId: {
      value: 'ID',
      meaning: 'business id of the instance; * is a wildcard',
      isText: true,
      isCommonWord: true,
      filter: (value) => ({ businessId: textCondition(value) }),
    },
    tag: {
      value: 'TAG',
      meaning: 'a tag of the instance; repeat the term for several',
      isCommonWord: true,
      filter: tagFilter,
    },
    key: keyTerm('processInstanceKey', 'key of the instance'),
    except: {
      value: 'KEY',
      meaning: 'key of an instance to leave out',
      isCommonWord: true,
      filter: (value, term) => ({ processInstanceKey: { $notIn: keysOf(value, term) } }),
    },
    parent: {
      value: 'KEY',
      meaning: 'key of the instance that called it, or none',
      filter: (value, term) => ({
        parentProcessInstanceKey: value === 'none' ? { $exists: false } : keyCondition(value, term),
      }),
    },
    element: idTerm('elementId', 'id of an element that is active, or was'),
    at: {
      value: 'ID',
      meaning: 'id of an element that is active now',
      isCommonWord: true,
      filter: (value) => ({ elementId: textCondition(value), elementInstanceState: 'ACTIVE' }),
    },
    blocked: {
      value: 'ID',
      meaning: 'id of an element that has an incident now',
      isCommonWord: true,
      filter: (value) => ({ elementId: textCondition(value), hasElementInstanceIncident: true }),
    },
    business: {
      value: 'TEXT',
      meaning: `value of the variable ${BUSINESS_KEY}`,
      isText: true,
      isCommonWord: true,
      filter: (value) => ({ variables: [{ name: BUSINESS_KEY, value: JSON.stringify(value) }] }),
    },
    error: partOfTextTerm('errorMessage', 'part of the message of an incident'),
    cause: { ...idTerm('incidentCauseId', 'id of the cause of an incident'), isCommonWord: true },
    jobType: {
      value: 'TYPE',
      meaning: 'type of a job that waits for a worker',
      filter: (value) => ({ waitingJobType: textCondition(value) }),
    },
    started: dateTerm('startDate', 'day, or time with < or >, of the start: >2026-12-01'),
    ended: dateTerm('endDate', 'day, or time with < or >, of the end'),
  },
  variable: variableFilter,
  ofNumber: 'key',
  ofWord: FIND,
};

function tagFilter(value: string): Filter {
  if (/[*?]/.test(value)) {
    throw new SearchError(`tag: has no wildcards, but anywhere:${value} searches tags and other values`);
  }
  const filters = value.split(',').map((tag) => ({ tags: [tag.trim()] }));
  const [only = {}, second] = filters;
  return second === undefined ? only : { $or: filters };
}

function stateFilter(value: string): Filter {
  const filters = value.split(',').map((name) => {
    const state = name
      .trim()
      .toLowerCase()
      .replace(/^(cancelled|terminated)$/, 'canceled');
    const filter = Object.hasOwn(STATES, state) ? STATES[state] : undefined;
    if (filter !== undefined) return filter;
    throw new SearchError(`There is no state "${name}"; there are: ${Object.keys(STATES).join(', ')}`);
  });
  if (filters.some((filter) => filter === STATES['any'])) return {};
  const [only = {}, second] = filters;
  return second === undefined ? only : { $or: filters };
}
