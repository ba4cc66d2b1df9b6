/** The API's schemas for global task listeners. */
import { choiceComparisons, integerComparisons, textComparisons } from '../schema/comparisons.js';
import { listOf, namedObject } from '../schema/composites.js';
import { itemConditions } from '../schema/filter.js';
import { choice, flag, integer, text } from '../schema/scalars.js';
import { optional, type Read } from '../schema/schema.js';
import { choiceField } from './choice-field.js';
import { resource } from './resource.js';

const EVENT_TYPES = ['all', 'creating', 'assigning', 'updating', 'completing', 'canceling'] as const;
const SOURCES = ['CONFIGURATION', 'API'] as const;

export const globalTaskListenerResource = resource(
  { filter: 'GlobalTaskListenerSearchQueryFilterRequest', searchResult: 'GlobalTaskListenerResult' },
  {
    id: { result: text, filter: textComparisons, sort: true },
    type: { result: text, filter: textComparisons, sort: true },
    eventTypes: {
      result: listOf(choice(...EVENT_TYPES)),
      filter: itemConditions('eventType', choiceComparisons(...EVENT_TYPES)),
    },
    retries: { result: integer, filter: integerComparisons },
    afterNonGlobal: { result: flag, filter: flag, sort: true },
    priority: { result: integer, filter: integerComparisons, sort: true },
    source: { ...choiceField(SOURCES), sort: true },
  },
);

export type GlobalTaskListener = Read<typeof globalTaskListenerResource.searchResult>;

const SETTABLE = {
  type: text,
  eventTypes: listOf(choice(...EVENT_TYPES)),
  retries: optional(integer),
  afterNonGlobal: optional(flag),
  priority: optional(integer),
};

export const createGlobalTaskListenerRequest = namedObject('CreateGlobalTaskListenerRequest', {
  id: text,
  ...SETTABLE,
});

export const updateGlobalTaskListenerRequest = namedObject('UpdateGlobalTaskListenerRequest', SETTABLE);
