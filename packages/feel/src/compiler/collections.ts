/** Compiles list and context literals. If an item or entry fails, the whole literal fails. */
import type { ContextNode, ListNode } from '../ast.js';
import { EFFECTS } from '../effects.js';
import { chargeList } from '../meter.js';
import { EntryScope } from '../scope.js';
import { MapContext } from '../values/context.js';
import { FeelError } from '../values/error.js';
import { FeelFunction, type FeelValue } from '../values/value.js';
import type { Compile, Evaluator } from './evaluator.js';

export function compileList(node: ListNode, compile: Compile): Evaluator {
  const items = node.items.map(compile);
  return (scope) => {
    chargeList(items.length);
    const values: FeelValue[] = [];
    for (const item of items) {
      const value = item(scope);
      if (value instanceof FeelError) return value;
      values.push(value);
    }
    return values;
  };
}

/**
 * Compiles a context literal. Each entry can read the earlier entries. A function becomes callable, but is not stored as an
 * entry.
 */
export function compileContext(node: ContextNode, compile: Compile): Evaluator {
  const entries = node.entries.map(({ key, value }) => ({ key, evaluate: compile(value) }));
  const positions = new Map(entries.map(({ key }, position) => [key, position]));
  return (outer) => {
    EFFECTS.identities++;
    const scope = new EntryScope(outer, positions);
    for (const { key, evaluate } of entries) {
      const value = evaluate(scope);
      if (value instanceof FeelError) return value;
      if (value instanceof FeelFunction) scope.define(key, value);
      else scope.values.set(key, value);
      scope.position++;
    }
    return new MapContext(scope.values, 'itself', scope.functions);
  };
}
