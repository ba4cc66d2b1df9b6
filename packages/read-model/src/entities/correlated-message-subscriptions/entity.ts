/** Assembles the entity definition of message correlations. */
import type { SearchableEntity } from '../entity.js';
import { CORRELATION_FIELDS } from './fields.js';
import { CORRELATION_MASKING } from './masking.js';
import { type CorrelationEvents, projectCorrelations } from './projection.js';
import { CORRELATION_RESTORING } from './restoring.js';
import { CORRELATION_RETENTION } from './retention.js';
import type { CorrelationTables } from './row.js';

export const CORRELATED_MESSAGE_SUBSCRIPTIONS: SearchableEntity<
  'correlated-message-subscriptions',
  CorrelationTables,
  CorrelationEvents
> = {
  ...CORRELATION_FIELDS,
  projection: projectCorrelations,
  retention: CORRELATION_RETENTION,
  restoring: CORRELATION_RESTORING,
  masking: CORRELATION_MASKING,
  export: 'The element instances show when a message has arrived.',
};
