/** Hides the values of masked variables in the result of one query. */
import type { RowOf, WholeRowOf } from '@grevy/api';
import { documentEntries, documentFromEntries, type JsonDocument, type JsonText } from '@grevy/protocol';
import type { EntityKind, Page, Query } from '../query.js';
import type { InstanceMask } from './instance-masks.js';
import { HIDDEN, type MaskedNames } from './masked-names.js';
import { MaskedValues, NO_VALUES, UNKNOWN_VALUES } from './masked-values.js';

/** The fields whose text a worker or an expression may have made from variables, at any depth of a result. */
const TEXT_FIELDS: ReadonlySet<string> = new Set([
  ...[
    'errorMessage',
    'errorCode',
    'message',
    'text',
    'evaluationFailure',
    'rejectionReason',
    'deniedReason',
    'entityDescription',
  ],
  ...['correlationKey', 'messageName', 'signalName'],
  ...['customHeaders', 'assignee', 'candidateUsers', 'candidateGroups', 'candidateGroup', 'relatedEntityKey'],
]);

/** The fields with JSON text. They stay JSON when a part of them is hidden. */
const JSON_FIELDS: ReadonlySet<string> = new Set(['value', 'result', 'inputValue', 'outputValue']);

/** Reads unmasked data of the caller's tenants. None of that data may reach the caller. */
export interface UnmaskedReader {
  search<Kind extends EntityKind>(kind: Kind, query: Query): Promise<Page<RowOf<Kind>>>;
  find<Kind extends EntityKind>(kind: Kind, key: string): Promise<WholeRowOf<Kind> | undefined>;
  /**
   * Returns every value that a masked variable has had in these instances, as JSON text.
   * @param onlyValues whether to skip loading the texts that contain a masked value only by coincidence, and so may be shown
   */
  maskedValues(
    processInstanceKeys: readonly string[],
    onlyValues: boolean,
  ): Promise<readonly (InstanceMask & { readonly processInstanceKey: string })[]>;
  /** The DMN file of a decision; empty if there is none. */
  decisionFile(decisionDefinitionKey: string): Promise<string>;
}

export class Masking {
  constructor(
    readonly unmasked: UnmaskedReader,
    readonly names: MaskedNames,
  ) {}

  /** Hides in each item the masked values of the item's own process instance. */
  async ofEach<Item>(items: readonly Item[], instanceOf: (item: Item) => unknown): Promise<readonly Item[]> {
    // Masking takes two passes. The first pass hides every occurrence of a masked value, and notes the few instances that had
    // one. The second pass repeats this for those instances with more data: it also knows which texts contain a masked value only
    // by coincidence, and leaves those texts visible.
    const repeated = new Set<MaskedValues>();
    const masks = masksOf(await this.#valuesOf(items.map(instanceOf), true), (mask) => repeated.add(mask));
    const shown = items.map((item) => ({
      item,
      masked: this.#without(item, masks.get(instanceOf(item)) ?? NO_VALUES),
    }));
    const repeating = [...masks].filter(([, mask]) => repeated.has(mask)).map(([key]) => key);
    const wholeMasks = masksOf(await this.#valuesOf(repeating));
    return shown.map(({ item, masked }) => {
      const whole = wholeMasks.get(instanceOf(item));
      return whole === undefined ? masked : this.#without(item, whole);
    });
  }

  /** Hides in a result the masked values of all the given process instances. */
  async ofInstances<Result>(result: Result, processInstanceKeys: readonly unknown[]): Promise<Result> {
    const found = await this.#valuesOf(processInstanceKeys);
    if (found.some(({ isTooLarge }) => isTooLarge)) return this.#without(result, UNKNOWN_VALUES);
    const values = [...new Set(found.flatMap((each) => each.values))];
    const independentTexts = found.flatMap((each) => each.independentTexts ?? []);
    const sentences = found.flatMap((each) => each.sentences ?? []);
    return this.#without(result, new MaskedValues(values, () => independentTexts, sentences));
  }

  async #valuesOf(keys: readonly unknown[], onlyValues = false) {
    const processInstanceKeys = [...new Set(keys)].filter((key) => typeof key === 'string');
    return processInstanceKeys.length === 0
      ? []
      : this.unmasked.maskedValues(processInstanceKeys, onlyValues);
  }

  #without<Result>(result: Result, values: MaskedValues): Result {
    const json = (name: unknown, text: string): string =>
      typeof name === 'string' && this.names.has(name) ? HIDDEN : values.hideInJson(text, this.names);
    const field = (owner: object, name: string, text: string): string => {
      if (JSON_FIELDS.has(name)) return json(name === 'value' ? Reflect.get(owner, 'name') : undefined, text);
      if (name !== 'variables') return text;
      const entries = documentEntries(text as JsonDocument);
      return documentFromEntries(
        entries.map(([each, value]) => [each, json(each, value) as JsonText] as const),
      );
    };
    const walk = (value: unknown, isText: boolean): unknown => {
      if (typeof value === 'string') return isText ? values.hideIn(value) : value;
      if (Array.isArray(value)) return value.map((item) => walk(item, isText));
      if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
      const entries = Object.entries(value).map(([name, each]: readonly [string, unknown]) => {
        const hasText = isText || TEXT_FIELDS.has(name);
        return [name, typeof each === 'string' && !hasText ? field(value, name, each) : walk(each, hasText)];
      });
      return Object.fromEntries(entries);
    };
    // The cast is safe, because strings are only replaced by strings.
    return walk(result, false) as Result;
  }
}

/**
 * Builds the mask of each process instance.
 * @param onRepetition called when a mask first finds one of its values in a text
 */
function masksOf(
  found: readonly (InstanceMask & { readonly processInstanceKey: string })[],
  onRepetition?: (mask: MaskedValues) => void,
): ReadonlyMap<unknown, MaskedValues> {
  // Instances with the same masked values share one mask, because a mask with many values is costly to build. Instances that were
  // called by the same parent usually have the same values.
  const built = new Map<string, MaskedValues>();
  const byInstance = new Map<unknown, MaskedValues>();
  for (const { processInstanceKey, values, independentTexts = [], sentences, isTooLarge } of found) {
    const id = JSON.stringify([values, independentTexts, sentences]);
    const mask: MaskedValues =
      built.get(id) ??
      new MaskedValues(
        values,
        () => {
          onRepetition?.(mask);
          return independentTexts;
        },
        sentences,
      );
    built.set(id, mask);
    byInstance.set(processInstanceKey, isTooLarge ? UNKNOWN_VALUES : mask);
  }
  return byInstance;
}
