/**
 * Starts a process instance, and optionally waits for its result (spec 01 §5). The partition is chosen round-robin (spec 01
 * §3.3), unless a business id or an idempotency key determines it (spec 30 §7.2, §7.5).
 */
import {
  type CommandIntentOf,
  EMPTY_DOCUMENT,
  isPermitted,
  type JsonDocument,
  NO_KEY,
  perResource,
  unlimitedPermissions,
  VALUE_TYPES,
  type ValueOf,
} from '@grevy/protocol';
import { markRepetition } from '@grevy/protocol/idempotency-header';
import { tokenTimeLeftMs, unlessRevoked } from '../auth/open-calls.js';
import { storedTraceparent } from '../caller-span.js';
import type { Referenced, UnaryCommand } from '../command.js';
import { rejected } from '../errors.js';
import { definitionKeyOf, type GivenKey, givenKeyText } from '../given-key.js';
import { requestHashOf, type ScopedKey, scopedKeyOf } from '../idempotency-keys.js';
import { MAX_TIMER_MS } from '../limits.js';
import type { RecordCommand } from '../routing/command-sender.js';
import { type GivenVariables, parseNewVariables } from '../variables.js';

export interface CreateProcessInstance extends Referenced {
  /** The process id; empty if `processDefinitionKey` selects the definition. */
  readonly bpmnProcessId: string;
  readonly version: number;
  /** Selects the newest version that has this tag, instead of `version`. */
  readonly versionTag?: string | undefined;
  readonly processDefinitionKey: GivenKey;
  readonly variables: GivenVariables;
  readonly startInstructions: readonly { readonly elementId: string }[];
  /** The instance is terminated when one of these elements has ended. */
  readonly runtimeInstructions: readonly { readonly afterElementId: string }[];
  readonly tenantId: string;
  readonly tags: readonly string[];
  /** The business id of the new instance; empty for none. */
  readonly businessId: string;
}

export interface CreateProcessInstanceWithResult extends CreateProcessInstance {
  /** The names of the variables to return. An empty list returns all variables. */
  readonly fetchVariables: readonly string[];
  /** How long to wait for the result. If the value is not positive, the gateway's request timeout applies. */
  readonly requestTimeoutMs: number;
}

export const createProcessInstance: UnaryCommand<
  CreateProcessInstance,
  ValueOf<'PROCESS_INSTANCE_CREATION'>
> = {
  permission: perResource('PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE'),
  execute: async (request, caller, services) => {
    const { commands, tenants, settings } = services;
    const { bpmnProcessId, businessId } = request;
    const tenantId = tenants.ofRequest('CreateProcessInstance', request.tenantId, caller.access);
    const scopedKey = scopedKeyOf(caller, tenantId);
    const overload = commands.rejectionOfCreation({
      tenantId,
      bpmnProcessId,
      processDefinitionKey: definitionKeyOf(request.processDefinitionKey, bpmnProcessId) ?? NO_KEY,
      businessId,
      idempotencyHash: scopedKey?.idempotencyHash ?? '',
    });
    if (overload !== undefined) throw overload;
    const variables = parseNewVariables(request.variables, caller.access, settings);
    const creation = creationOf(
      'CREATE',
      request,
      variables,
      [],
      tenantId,
      scopedKey,
      storedTraceparent(caller, services),
    );
    const { key, value } = await commands.create('PROCESS_INSTANCE_CREATION', creation, caller);
    if (scopedKey === undefined) return value;
    // Detect a repeated request with the same idempotency key. The engine writes no event for such a request, so the key of its
    // response is the process instance key instead of an event key.
    return key === value.processInstanceKey ? markRepetition({ ...value }) : value;
  },
};

/**
 * Starts an instance and waits for its result. On a timeout the client gets DEADLINE_EXCEEDED, but the instance keeps running.
 */
export const createProcessInstanceWithResult: UnaryCommand<
  CreateProcessInstanceWithResult,
  ValueOf<'PROCESS_INSTANCE_RESULT'>
> = {
  permission: perResource('PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE'),
  execute: async (request, caller, services) => {
    const { commands, tenants, settings, runtime } = services;
    const { fetchVariables, requestTimeoutMs: requestedMs } = request;
    const tenantId = tenants.ofRequest('CreateProcessInstanceWithResult', request.tenantId, caller.access);
    const scopedKey = scopedKeyOf(caller, tenantId);
    const variables = parseNewVariables(request.variables, caller.access, settings);
    const creation = creationOf(
      'CREATE_WITH_AWAITING_RESULT',
      request,
      variables,
      fetchVariables,
      tenantId,
      scopedKey,
      storedTraceparent(caller, services),
    );
    // Wait for the result only while the caller's token is valid, but at least for the normal request timeout. Timing out sooner
    // would be harmful: without an idempotency key, a retry could start a second instance.
    const allowedMs = Math.max(tokenTimeLeftMs(caller, runtime), settings.requestTimeoutMs);
    const timeoutMs =
      requestedMs > 0 ? Math.min(requestedMs, allowedMs, MAX_TIMER_MS) : settings.requestTimeoutMs;
    const result = commands.create('PROCESS_INSTANCE_RESULT', creation, caller, timeoutMs);
    const { value } = await unlessRevoked(caller, result);
    // A caller who may start the process only through the role `requester` learns that the instance has ended. The instance's
    // variables and business id are removed from the response (ADR 205).
    const unlimited = unlimitedPermissions(caller.access.permissions);
    return isPermitted(unlimited, 'PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE', value.bpmnProcessId)
      ? value
      : { ...value, variables: EMPTY_DOCUMENT, businessId: '' };
  },
};

/**
 * Builds the command that creates a process instance.
 * @throws GrpcError (NOT_FOUND) if the definition key is outside the range of valid keys
 */
function creationOf(
  intent: CommandIntentOf<'PROCESS_INSTANCE_CREATION'>,
  request: CreateProcessInstance,
  variables: JsonDocument,
  fetchVariables: readonly string[],
  tenantId: string,
  scopedKey: ScopedKey | undefined,
  traceparent: string,
): RecordCommand<'PROCESS_INSTANCE_CREATION'> {
  const { bpmnProcessId, version, startInstructions, operationReference } = request;
  const processDefinitionKey = definitionKeyOf(request.processDefinitionKey, bpmnProcessId);
  if (processDefinitionKey === undefined) {
    throw rejected({
      intent,
      rejectionType: 'NOT_FOUND',
      reason: `Expected to find process definition with key '${givenKeyText(request.processDefinitionKey)}', but none found`,
    });
  }
  const start = VALUE_TYPES.PROCESS_INSTANCE_CREATION.value.create({
    bpmnProcessId,
    processDefinitionKey,
    version,
    versionTag: request.versionTag ?? '',
    variables,
    startInstructions: startInstructions.map(({ elementId }) => ({ elementId })),
    runtimeInstructions: request.runtimeInstructions.map(({ afterElementId }) => ({
      type: 'TERMINATE_PROCESS_INSTANCE',
      afterElementId,
    })),
    tenantId,
    fetchVariables,
    tags: request.tags,
    businessId: request.businessId,
    traceparent,
  });
  const value =
    scopedKey === undefined
      ? start
      : {
          ...start,
          idempotencyHash: scopedKey.idempotencyHash,
          requestHash: requestHashOf(scopedKey, start),
        };
  return { valueType: 'PROCESS_INSTANCE_CREATION', intent, key: NO_KEY, value, operationReference };
}
