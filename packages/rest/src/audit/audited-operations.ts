/**
 * Writes audit log entries for the things that no command records: rejected requests, operations on documents, and events sent
 * from a web page (ADR 127).
 */
import { type Actor, type AuditReporter, isRefusal } from '@grevy/gateway';
import { Problem } from '../problem.js';
import { MultiStatusResponse, type RestResponse } from '../response.js';
import { changeOfRoute, type NamedInRequest, type Route, textIn } from './route-changes.js';

export interface AuditedRoute extends Route {
  /** Whether the operation counts as a change, which the audit log records. */
  readonly isChange: boolean;
}

export function isRefusedChange({ isChange }: AuditedRoute, error: unknown): error is Error {
  return isChange && (isRefusal(error) || (error instanceof Problem && error.status === 403));
}

/** Writes an audit entry if the error is the rejection of a change. The promise never rejects. */
export async function auditIfRefused(
  route: AuditedRoute,
  request: NamedInRequest,
  error: unknown,
  actor: Actor,
  audit: AuditReporter,
): Promise<void> {
  if (isRefusedChange(route, error)) await audit.refused(changeOfRoute(route, request), error.message, actor);
}

export function changesDocuments({ isChange, path }: AuditedRoute): boolean {
  return isChange && path.startsWith('/documents');
}

/**
 * Writes an audit entry for a message or signal that was sent from a web page. Messages and signals from programs are too
 * numerous to be audited.
 */
export async function auditSentEvent(
  route: AuditedRoute,
  request: NamedInRequest,
  actor: Actor,
  audit: AuditReporter,
): Promise<void> {
  if (route.isChange && /^\/(messages|signals)\//.test(route.path))
    await audit.changed(changeOfRoute(route, request), actor);
}

/** Writes an audit entry for each document. It has the document's ID, but not its name, its hash or the address of a link. */
export async function auditDocuments(
  route: Route,
  request: NamedInRequest,
  response: RestResponse,
  actor: Actor,
  audit: AuditReporter,
): Promise<void> {
  const change = changeOfRoute(route, request);
  const result = response instanceof MultiStatusResponse ? response.value : response;
  const isBatch = typeof result === 'object' && 'createdDocuments' in result;
  const documents: readonly unknown[] =
    isBatch && Array.isArray(result.createdDocuments) ? result.createdDocuments : [result];
  await Promise.all(
    documents.map((document) =>
      audit.changed({ ...change, entityKey: textIn(document, 'documentId') ?? change.entityKey }, actor),
    ),
  );
}
