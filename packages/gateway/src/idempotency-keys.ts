/**
 * Derives the hashes that deduplicate the creation of a process instance from its idempotency key (spec 30 §7.5). The hashes are
 * stored, so their derivation must never change.
 */
import { createHash } from 'node:crypto';
import { type ValueOf, withSortedProperties } from '@grevy/protocol';
import { IDEMPOTENCY_KEY_RULE, idempotencyKeyIn } from '@grevy/protocol/idempotency-header';
import type { Caller } from './caller.js';
import type { CommandServices } from './command.js';
import { invalidArgument } from './errors.js';

/**
 * An idempotency key, and a hash that scopes it to the tenant and the caller. A key is also scoped to the process. The partition
 * adds that scope, because the gateway may know only the process definition key and not the process ID.
 */
export interface ScopedKey {
  readonly key: string;
  readonly idempotencyHash: string;
}

/**
 * Reads the caller's idempotency key and scopes it. Returns undefined if the request has no key.
 * @throws GrpcError if the header is empty, malformed or repeated
 */
export function scopedKeyOf({ idempotencyHeader, access }: Caller, tenantId: string): ScopedKey | undefined {
  if (idempotencyHeader === undefined) return undefined;
  const key = idempotencyKeyIn(idempotencyHeader);
  if (key === undefined) {
    throw invalidArgument(
      `Expected one Idempotency-Key of ${IDEMPOTENCY_KEY_RULE}, which needs double quotes if it has a comma or a quote`,
    );
  }
  return { key, idempotencyHash: hashOf([key, tenantId, access.sender?.kind, access.sender?.name]) };
}

/**
 * Hashes the fields of a request that define the new process instance. Whether the caller waits for the result is ignored. The
 * idempotency key acts as a salt, so that nobody can guess an erased instance's variables from the stored hash.
 */
export function requestHashOf({ key }: ScopedKey, start: ValueOf<'PROCESS_INSTANCE_CREATION'>): string {
  const { bpmnProcessId, version, versionTag, processDefinitionKey } = start;
  return hashOf([
    key,
    bpmnProcessId === '' ? processDefinitionKey : [bpmnProcessId, Math.max(version, -1), versionTag],
    start.businessId,
    [...new Set(start.tags)].sort(),
    start.startInstructions.map(({ elementId }) => elementId),
    start.runtimeInstructions.map(({ afterElementId }) => afterElementId),
    withSortedProperties(start.variables),
  ]);
}

const warnedGateways = new WeakSet<object>();

/**
 * Warns once per gateway that `Idempotency-Key` has no effect on messages, signals and conditional starts. The header is not
 * rejected, because some clients send it with every request.
 */
export function warnOfIgnoredKey({ idempotencyHeader }: Caller, { commands, logger }: CommandServices): void {
  if (idempotencyHeader === undefined || warnedGateways.has(commands)) return;
  warnedGateways.add(commands);
  logger.warn(
    {},
    'The header Idempotency-Key is ignored for messages, signals and conditional starts, so a repeated request takes effect again. ' +
      'To make a message safe to repeat, publish it with a messageId and a time to live. This is logged only once.',
  );
}

function hashOf(parts: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest().toString('base64url', 0, 16);
}
