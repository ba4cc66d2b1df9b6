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
    const flags = this.isSampled(processInstanceKey) ? '01' : '00';
    return `00-${this.traceId(processInstanceKey)}-${this.spanId(key)}-${flags}`;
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
