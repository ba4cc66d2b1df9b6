/** The schemas of the published API for secrets. `tenantId` is a Grevy extension, because Grevy separates secrets by tenant. */
import { listOf, namedObject } from '../schema/composites.js';
import { choice, text } from '../schema/scalars.js';
import { optional } from '../schema/schema.js';

export const secretResolveRequest = namedObject('SecretResolveRequest', {
  references: listOf(text),
  tenantId: optional(text),
});

const resolvedSecret = namedObject('ResolvedSecret', { reference: text, value: text });

const secretResolutionError = namedObject('SecretResolutionError', {
  reference: text,
  code: choice('ACCESS_DENIED', 'INVALID_REFERENCE', 'NOT_FOUND', 'UNREADABLE'),
  message: text,
});

export const secretResolveResult = namedObject('SecretResolveResult', {
  resolved: listOf(resolvedSecret),
  errors: listOf(secretResolutionError),
});

export const secretListRequest = namedObject('SecretListRequest', { tenantId: optional(text) });

export const secretListResult = namedObject('SecretListResult', { references: listOf(text) });
