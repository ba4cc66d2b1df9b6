/** The initial entry of a leader is the first batch of its epoch, and says who leads. It has no records; its payload is JSON. */
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import { MAX_STREAM_APPENDS_IN_FLIGHT } from '../limits.js';
import { LogError } from '../log-error.js';
import type { LeaderInfo } from '../partition-log.js';

/**
 * Encodes the payload of an initial entry.
 * @param attempt a number that distinguishes the attempts of one member
 */
export function encodeInitialEntry({ nodeId, member, version }: LeaderInfo, attempt: number): Uint8Array {
  const inFlight = MAX_STREAM_APPENDS_IN_FLIGHT;
  return new TextEncoder().encode(JSON.stringify({ node: nodeId, member, version, attempt, inFlight }));
}

/**
 * Decodes a leader's initial log entry, which says who leads. Returns undefined if the payload is not an initial entry.
 * @throws {LogError} NEWER_FORMAT if that leader may have more appends in flight than this version supports. This version could
 * not fence off all of them in a failover.
 */
export function decodeInitialEntry(payload: Uint8Array): LeaderInfo | undefined {
  if (payload.length === 0) return undefined;
  const initialEntry = tryParseJson(new TextDecoder().decode(payload));
  if (typeof initialEntry !== 'object' || initialEntry === null) return undefined;
  if (!(
    'node' in initialEntry &&
    'member' in initialEntry &&
    'version' in initialEntry &&
    'inFlight' in initialEntry
  ))
    return undefined;
  const { node, member, version, inFlight } = initialEntry;
  if (typeof node !== 'number' || typeof member !== 'string' || typeof version !== 'string') return undefined;
  if (typeof inFlight !== 'number' || inFlight > MAX_STREAM_APPENDS_IN_FLIGHT) {
    throw new LogError(
      'NEWER_FORMAT',
      `The log is led by version ${version}, which this one cannot take over from: update this broker.`,
    );
  }
  return { nodeId: node, member, version };
}
