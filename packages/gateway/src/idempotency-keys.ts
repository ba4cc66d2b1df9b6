/** Derives the hashes of a start from its idempotency key (spec 30 §7.5). They are stored, so their derivation must never change. */
import { createHash } from 'node:crypto';
import { type ClusterTopology, FEATURE_LEVELS, type ValueOf, withSortedProperties } from '@grevy/protocol';
import { IDEMPOTENCY_KEY_RULE, idempotencyKeyIn } from '@grevy/protocol/idempotency-header';
import type { Caller } from './caller.js';
import type { CommandServices } from './command.js';
import { invalidArgument } from './errors.js';

/** A key with its tenant and its caller. The partition adds the process, because a request may name that by a definition's key. */
export interface ScopedKey {
  readonly key: string;
  readonly idempotencyHash: string;
}

/**
 * Undefined for a start without a key.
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
 * Covers what decides about the instance, and not whether or how the caller waits for it. The key is part of the hash, so that the
 * stored hash cannot be used to guess the variables of an erased instance.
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

/** Programs send the header with every request, so a message or a signal accepts it. A gateway says once that it has no effect. */
export function warnOfIgnoredKey({ idempotencyHeader }: Caller, { commands, logger }: CommandServices): void {
  if (idempotencyHeader === undefined || warnedGateways.has(commands)) return;
  warnedGateways.add(commands);
  logger.warn(
    {},
    'The header Idempotency-Key is ignored for messages, signals and conditional starts, so a repeated request takes effect again. ' +
      'To make a message safe to repeat, publish it with a messageId and a time to live. This is logged only once.',
  );
}

/** False while a broker is known to be older, because the gateway in that broker would ignore a key. */
export function areKeysAccepted(cluster: ClusterTopology | undefined): boolean {
  const level = cluster?.lowerFeatureLevel ?? Infinity;
  // The level is the initial one until every broker has been heard.
  return level === FEATURE_LEVELS.INITIAL || level >= FEATURE_LEVELS.GREVY_1_6;
}

function hashOf(parts: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest().toString('base64url', 0, 16);
}
