/** What the conditions of a gateway prove about the variables on each of its flows. */
import { readExpression } from '@grevy/feel/syntax';
import type { SequenceFlow } from '../model/elements.js';
import type { Budget } from './budget.js';
import type { Point } from './control-flow.js';
import { Inference } from './inference.js';
import { nonNullPaths, type NamePath } from './nulls.js';
import { EMPTY_SCOPE } from './scope.js';

/** A condition with its result. Equal conditions with the same result are one object. */
export interface Guard {
  /** The variables that the condition reads. */
  readonly names: readonly string[];
  readonly nonNull: readonly NamePath[];
}

export class Guards {
  readonly #guards = new Map<string, Guard>();

  constructor(private readonly budget: Budget) {}

  /**
   * Returns what is known about a gateway's conditions at a point on one of its outgoing sequence flows. At the flow's entry, the
   * conditions of the flows that take precedence are known to be false. At its exit, its own condition is known to be true.
   */
  at({ element, stage }: Point): readonly Guard[] {
    if (element.elementType !== 'SEQUENCE_FLOW' || !('defaultFlow' in element.source)) return [];
    if (stage === 'exit') return this.#of(element, true);
    const { outgoing, elementType } = element.source;
    if (!this.budget.spend(outgoing.length / 8)) return [];
    const earlier = elementType === 'EXCLUSIVE_GATEWAY' ? outgoing.slice(0, outgoing.indexOf(element)) : [];
    return (element.isDefault ? outgoing : earlier).flatMap((flow) => this.#of(flow, false));
  }

  #of({ condition, isDefault }: SequenceFlow, result: boolean): readonly Guard[] {
    if (condition === undefined || isDefault) return [];
    const key = `${result} ${condition.text.trim()}`;
    const guard = this.#guards.get(key) ?? this.#read(condition.text, result);
    this.#guards.set(key, guard);
    return [guard];
  }

  #read(text: string, result: boolean): Guard {
    const inference = new Inference(this.budget);
    inference.expression(text, EMPTY_SCOPE);
    const tree = readExpression(text);
    return { names: inference.readNames, nonNull: tree.ok ? nonNullPaths(tree.node, result, !result) : [] };
  }
}
