/**
 * A scope resolves names while a decision's logic is evaluated. It is a chain of bindings that ends at the input variables.
 * Functions (business knowledge models and function definitions) are ordinary bindings.
 */
import {
  FeelFunction,
  type Budget,
  type FeelRuntime,
  type FeelValue,
  type FunctionTable,
  type Lookup,
  spend,
} from '@grevy/feel';
import type { AuditTrail } from './audit.js';

/** The state that all scopes of one evaluation share. */
interface Evaluation {
  readonly runtime: FeelRuntime;
  readonly budget: Budget;
  readonly trail: AuditTrail;
}

/** A chain of name bindings. It also serves as the runtime of FEEL expressions, which can call any function bound in it. */
export class Scope implements FeelRuntime {
  readonly functions: FunctionTable;

  private constructor(
    private readonly evaluation: Evaluation,
    /** The outermost scope, which holds the input variables. It is undefined if this is that scope. */
    private readonly root: Scope | undefined,
    readonly lookup: Lookup,
  ) {
    this.functions = {
      get: (name) => {
        const value = lookup(name);
        return value instanceof FeelFunction ? [value] : undefined;
      },
    };
  }

  /** The scope that every evaluation starts with. Host functions of the runtime are not visible in DMN. */
  static ofInputs(lookup: Lookup, evaluation: Evaluation): Scope {
    return new Scope(evaluation, undefined, lookup);
  }

  /** Returns a nested scope with additional bindings. */
  with(bindings: ReadonlyMap<string, FeelValue>): Scope {
    return this.extend((name) => bindings.get(name));
  }

  /** Returns a nested scope that resolves a name with `inner` first, and then with this scope. */
  extend(inner: Lookup): Scope {
    const outer = this.lookup;
    return new Scope(this.evaluation, this.inputs, (name) => {
      spend(1);
      const value = inner(name);
      return value === undefined ? outer(name) : value;
    });
  }

  /** The outermost scope, which has only the input variables. */
  get inputs(): Scope {
    return this.root ?? this;
  }

  get trail(): AuditTrail {
    return this.evaluation.trail;
  }

  get nowMs(): number {
    return this.evaluation.runtime.nowMs;
  }

  get zone(): string {
    return this.evaluation.runtime.zone;
  }

  get budget(): Budget {
    return this.evaluation.budget;
  }

  random(): number {
    return this.evaluation.runtime.random();
  }
}
