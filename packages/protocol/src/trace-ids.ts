/**
 * The W3C trace and span IDs of process instances (ADR 210). They are derived from keys alone, so the trace exporter and all
 * gateways compute the same IDs without coordination, even after a restart.
 */
import { type Key, keyToInt64, makeKey } from './key.js';

export interface TracingSettings {
  /** A name that distinguishes this cluster from other clusters, which issue the same keys. */
  readonly namespace: string;
  /** The share of process instances that are traced, from 0 to 1. */
  readonly sampleRatio: number;
}

/** A span of another program, as its header `traceparent` names it. */
export interface RemoteSpan {
  readonly traceId: string;
  readonly spanId: string;
  readonly traceFlags: number;
}

export const TRACEPARENT_HEADER = 'traceparent';

/** Version 00 of the header has exactly four fields, and later versions may append more. IDs of zeros are invalid. */
const TRACEPARENT =
  /^(?!ff|00.{54})[\da-f]{2}-(?!0{32})([\da-f]{32})-(?!0{16})([\da-f]{16})-([\da-f]{2})(?:-|$)/;

/** Parses the header `traceparent`. Returns undefined for an invalid header, which the standard says to ignore. */
export function remoteSpanOf(traceparent: string): RemoteSpan | undefined {
  const [, traceId, spanId, flags = ''] = TRACEPARENT.exec(traceparent) ?? [];
  if (traceId === undefined || spanId === undefined) return undefined;
  return { traceId, spanId, traceFlags: Number.parseInt(flags, 16) };
}

export function traceparentOf({ traceId, spanId, traceFlags }: RemoteSpan): string {
  return `00-${traceId}-${spanId}-${traceFlags.toString(16).padStart(2, '0')}`;
}

export class TraceIds {
  readonly #seed: bigint;
  readonly #sampleRatio: number;

  constructor({ namespace, sampleRatio }: TracingSettings) {
    let seed = 1n;
    for (let index = 0; index < namespace.length; index++) {
      seed = scramble(seed + BigInt(namespace.charCodeAt(index)));
    }
    this.#seed = seed;
    this.#sampleRatio = sampleRatio;
  }

  /**
   * Returns the trace ID of a process instance, which is unique within the cluster. Its second half is uniformly distributed, as
   * the samplers of trace collectors expect.
   */
  traceId(processInstanceKey: Key): string {
    return hex(this.#seed) + hex(this.#scrambled(processInstanceKey));
  }

  /** Returns the span ID of the process instance, element instance, job or incident with this key. */
  spanId(key: Key): string {
    return hex(scramble(this.#scrambled(key)));
  }

  /** Returns the span ID of a single record, for events that can happen several times to the same key. */
  spanIdOfRecord(partitionId: number, position: number): string {
    // Different partitions have the same positions, so the partition and the position are combined into one number, as in a key.
    // That number could equal an entity's key. It is therefore subtracted from the seed, whereas `spanId` adds the key, so that
    // the two span IDs differ.
    return hex(scramble(scramble(this.#seed - keyToInt64(makeKey(partitionId, position)))));
  }

  isSampled(processInstanceKey: Key): boolean {
    return (
      this.#sampleRatio >= 1 || Number(this.#scrambled(processInstanceKey)) / 2 ** 64 < this.#sampleRatio
    );
  }

  /** Returns the value of the `traceparent` header that names the span of `key` as the parent. */
  traceparent(processInstanceKey: Key, key: Key): string {
    const traceFlags = this.isSampled(processInstanceKey) ? 1 : 0;
    return traceparentOf({ traceId: this.traceId(processInstanceKey), spanId: this.spanId(key), traceFlags });
  }

  #scrambled(key: Key): bigint {
    return scramble(this.#seed + keyToInt64(key));
  }
}

/**
 * A bijective hash of 64-bit numbers, with the constants of SplitMix64. Changing it would break the traces of running instances.
 */
function scramble(value: bigint): bigint {
  let bits = BigInt.asUintN(64, value);
  bits = BigInt.asUintN(64, (bits ^ (bits >> 30n)) * 0xbf58476d1ce4e5b9n);
  bits = BigInt.asUintN(64, (bits ^ (bits >> 27n)) * 0x94d049bb133111ebn);
  return bits ^ (bits >> 31n);
}

function hex(bits: bigint): string {
  return bits.toString(16).padStart(16, '0');
}
