/**
 * Keeps the large objects and lists of variables between evaluations. Without it, a loop that reads `order.currency` or
 * `order.lines[loopCounter]` would scan the whole order for each of its lines (ADR 20).
 *
 * Invariants:
 *  1. An evaluation has the same result, and takes the same steps and bytes from its budget, as with `fromJson`.
 *  2. The cache keeps no variable alive, and is emptied when it has grown by more than its limit.
 */
import { BYTES } from '../costs.js';
import { JSON_CACHE_LIMITS } from '../limits.js';
import {
  afterEvaluation,
  chargeCached,
  currentBudget,
  holdCached,
  meterReading,
  type ParsingCost,
} from '../meter.js';
import { isList, type FeelValue } from '../values/value.js';
import { fromJson, JsonReader, type JsonContext } from './read-json.js';

/**
 * A variable whose JSON text never changes. The cache looks it up by object identity, because comparing long texts would be slow.
 */
export interface JsonVariable {
  readonly value: string;
}

export class JsonCache {
  /** Maps each variable to its read count, and later to its caching reader once it has been read often enough. */
  #variables = new WeakMap<JsonVariable, CachingReader | number>();
  #bytes = 0;

  constructor(private readonly maxBytes: number = JSON_CACHE_LIMITS.maxBytes) {}

  read(variable: JsonVariable): FeelValue {
    const text = variable.value;
    if (text.length < JSON_CACHE_LIMITS.minVariableLength || currentBudget() === undefined)
      return fromJson(text);
    const known = this.#variables.get(variable) ?? 0;
    if (typeof known !== 'number') return known.root();
    const isFrequent = known + 1 >= JSON_CACHE_LIMITS.uncachedReads;
    this.#variables.set(variable, isFrequent ? new CachingReader(text, this.#grow) : known + 1);
    return fromJson(text);
  }

  readonly #grow = (bytes: number): void => {
    this.#bytes += bytes;
    if (this.#bytes <= this.maxBytes) return;
    this.#variables = new WeakMap();
    this.#bytes = 0;
  };
}

interface Parsed<Result> extends ParsingCost {
  readonly result: Result;
}

class CachingReader extends JsonReader {
  /** The cached large values, by the offset at which they begin in the JSON text. `#entries` has the same kind of key. */
  readonly #values = new Map<number, Parsed<FeelValue> & { readonly end: number }>();
  readonly #entries = new Map<number, Parsed<ReadonlyMap<string, number>>>();
  readonly #openedContexts: JsonContext[] = [];
  #root: Parsed<FeelValue> | undefined;
  #isInUse = false;

  constructor(
    text: string,
    private readonly onGrowth: (bytes: number) => void,
  ) {
    super(text, 'itself', holdCached);
  }

  override root(): FeelValue {
    // A second read of the variable in the same evaluation gets a fresh copy, as it would without the cache. Sharing the objects
    // would change results, because list functions compare contexts by identity.
    if (this.#isInUse) return fromJson(this.text);
    // Reset the cached contexts before they are reused. The caller may have accessed their entries after the previous evaluation,
    // while reading its result.
    this.#resetContexts();
    this.#isInUse = true;
    afterEvaluation(() => {
      this.#isInUse = false;
      this.#resetContexts();
    });
    if (this.#root !== undefined && chargeCached(this.#root)) return this.#root.result;
    const before = meterReading();
    const result = super.root();
    if (typeof result === 'object') this.#root = { result, ...costSince(before) };
    return result;
  }

  override value(position: number, depth: number): FeelValue {
    const known = this.#values.get(position);
    if (known !== undefined && chargeCached(known)) {
      this.end = known.end;
      return known.result;
    }
    const before = meterReading();
    const value = super.value(position, depth);
    if (typeof value === 'object' && this.#keeps(position, this.end)) {
      // Estimate the extra memory of a parsed list by the length of its JSON text. The list needs extra memory if its strings
      // have escape sequences, because such strings are copied.
      const copiedBytes = isList(value) ? this.end - position : 0;
      this.#values.set(position, { ...this.#parsed(value, before, copiedBytes), end: this.end });
    }
    return value;
  }

  override entryOffsets(context: JsonContext): ReadonlyMap<string, number> {
    const { start, end } = context.place;
    this.#openedContexts.push(context);
    const known = this.#entries.get(start);
    if (known !== undefined && chargeCached(known)) return known.result;
    const before = meterReading();
    const offsets = super.entryOffsets(context);
    if (this.#keeps(start, end)) this.#entries.set(start, this.#parsed(offsets, before));
    return offsets;
  }

  /** Returns whether to cache a part of the text. Nothing is cached outside an evaluation, where its cost cannot be measured. */
  #keeps(start: number, end: number): boolean {
    return this.#isInUse && end - start >= JSON_CACHE_LIMITS.minPartLength;
  }

  #parsed<Result>(result: Result, before: ParsingCost, copiedBytes = 0): Parsed<Result> {
    const cost = costSince(before);
    this.onGrowth(BYTES.context + cost.bytes + copiedBytes);
    return { result, ...cost };
  }

  #resetContexts(): void {
    for (const context of this.#openedContexts) context.reset();
    this.#openedContexts.length = 0;
  }
}

function costSince(before: ParsingCost): ParsingCost {
  const { steps, bytes } = meterReading();
  return { steps: steps - before.steps, bytes: bytes - before.bytes };
}
