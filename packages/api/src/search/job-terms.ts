/** The search terms for jobs. */
import { STORED_JOB_STATES } from '../stored-states.js';
import { textCondition } from './conditions.js';
import { idTerm, integerTerm, keyTerm, partOfTextTerm } from './field-terms.js';
import { SearchError } from './search-error.js';
import type { Filter, Terms } from './terms.js';

const ENDED = ['CANCELED', 'COMPLETED', 'ERROR_THROWN'];

/** States of jobs that can still be worked on. */
export const OPEN_JOB_STATES: string[] = STORED_JOB_STATES.filter((state) => !ENDED.includes(state)).sort();

const STATES: Readonly<Record<string, readonly string[]>> = {
  open: OPEN_JOB_STATES,
  failed: ['FAILED'],
  completed: ['COMPLETED'],
  canceled: ['CANCELED'],
  error: ['ERROR_THROWN'],
};

export const JOB_TERMS: Terms = {
  named: {
    type: {
      value: 'TYPE',
      meaning: 'type of the job; * is a wildcard',
      isText: true,
      filter: (value) => ({ type: textCondition(value) }),
    },
    state: {
      value: 'STATE',
      meaning: `${Object.keys(STATES).join(', ')}; open if none is named`,
      filter: stateFilter,
    },
    process: idTerm('processDefinitionId', 'id of the process'),
    element: idTerm('elementId', 'id of the task'),
    worker: {
      value: 'NAME',
      meaning: 'name of the last worker that had it',
      isText: true,
      filter: (value) => ({ worker: textCondition(value) }),
    },
    error: partOfTextTerm('errorMessage', 'part of the message of its last failure'),
    retries: integerTerm('retries', 'retries that are left, also as in <3'),
    priority: integerTerm('priority', 'priority of the job, also as in >0'),
    instance: keyTerm('processInstanceKey', 'key of the process instance'),
    key: keyTerm('jobKey', 'key of the job'),
  },
  ofNumber: 'instance',
  ofWord: 'type',
};

function stateFilter(value: string): Filter {
  const states = value.split(',').flatMap((name) => {
    const state = name.trim().toLowerCase().replace('cancelled', 'canceled');
    const found = Object.hasOwn(STATES, state) ? STATES[state] : undefined;
    if (found !== undefined) return found;
    throw new SearchError(`There is no state "${name}"; there are: ${Object.keys(STATES).join(', ')}`);
  });
  return { state: { $in: states } };
}
