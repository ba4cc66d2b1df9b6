/** The operation that serves the OpenAPI description, which is generated from the table of REST operations. */
import { document } from '@grevy/api';
import { ok } from '../response.js';
import { openApi } from '../open-api.js';
import { type Operation, operation } from '../operation.js';

/** Builds the operation that serves the OpenAPI document, which describes the given operations and this one. */
export function openApiOperation(operations: readonly Operation[]): Operation {
  const own: Operation = operation({
    method: 'GET',
    path: '/openapi.json',
    summary: 'This description',
    permission: 'none',
    response: ok(document),
    handle: (_request, { services, serverUrl }) =>
      openApi([...operations, own], services.apiVersion, new URL(serverUrl).pathname.replace(/\/$/, '')),
  });
  return own;
}
