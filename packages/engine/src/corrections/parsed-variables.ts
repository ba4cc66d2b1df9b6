/**
 * Parses each variable only once for a whole correction. One command may correct many failed items of a multi-instance activity
 * within a single evaluation budget. With `variablesOf`, a large variable that they share would count against that budget once
 * for each item.
 */
import { type FeelValue, fromJson, type Lookup } from '@grevy/feel';
import type { JsonText, Key } from '@grevy/protocol';
import { JsonTree } from '@grevy/protocol/json-tree';
import { variablesOf } from '../behaviours/variables/expressions.js';
import type { ElementContext } from '../elements/element.js';
import type { Processing } from '../kernel/processing.js';
import { variableOf } from '../state/variable-scopes.js';

const PARSED = new WeakMap<Processing, Map<JsonText, FeelValue>>();

export function parsed(processing: Processing, text: JsonText): FeelValue {
  const values = PARSED.get(processing) ?? new Map<JsonText, FeelValue>();
  const value = values.get(text) ?? fromJson(text);
  PARSED.set(processing, values.set(text, value));
  return value;
}

export function parsedVariablesOf(processing: Processing, scopeKey: Key): Lookup {
  return (name) => {
    const text = variableOf(processing.state, scopeKey, name);
    return text === undefined ? variablesOf(processing, scopeKey)(name) : parsed(processing, text);
  };
}

const TREES = new WeakMap<Processing, Map<JsonText, JsonTree>>();

export function treeOf(processing: Processing, text: JsonText | undefined): JsonTree | undefined {
  if (text === undefined) return undefined;
  const trees = TREES.get(processing) ?? new Map<JsonText, JsonTree>();
  const tree = trees.get(text) ?? new JsonTree(text);
  TREES.set(processing, trees.set(text, tree));
  return tree;
}

export function localValue({ processing, key }: ElementContext, name: string): JsonText | undefined {
  return processing.state.localVariable(key, name)?.value;
}
