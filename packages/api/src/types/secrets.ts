/** The schemas of the published API for secrets. `tenantId` is a Grevy extension, because Grevy separates secrets by tenant. */
import { listOf, object } from '../schema/composites.js';
import { choice, text } from '../schema/scalars.js';
import { named, optional } from '../schema/schema.js';

export const secretResolveRequest = named(
  'SecretResolveRequest',
  object({ references: listOf(text), tenantId: optional(text) }),
);

const resolvedSecret = named('ResolvedSecret', object({ reference: text, value: text }));

const secretResolutionError = named(
  'SecretResolutionError',
  object({
    reference: text,
    code: choice('ACCESS_DENIED', 'INVALID_REFERENCE', 'NOT_FOUND', 'UNREADABLE'),
    message: text,
  }),
);

export const secretResolveResult = named(
  'SecretResolveResult',
  object({ resolved: listOf(resolvedSecret), errors: listOf(secretResolutionError) }),
);

export const secretListRequest = named('SecretListRequest', object({ tenantId: optional(text) }));

export const secretListResult = named('SecretListResult', object({ references: listOf(text) }));
