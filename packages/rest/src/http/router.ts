/** Finds the operation of a request by method and path. Literal path segments take precedence over parameters. */
import type { Method, Operation } from '../operation.js';

export type Route =
  | { readonly kind: 'found'; readonly operation: Operation; readonly pathValues: readonly string[] }
  /** The path exists, but only for other methods. */
  | { readonly kind: 'other-methods'; readonly methods: readonly Method[] }
  | { readonly kind: 'unknown' };

interface Branch {
  readonly literals: Map<string, Branch>;
  parameter: Branch | undefined;
  readonly operations: Map<string, Operation>;
}

/** A branch at which a path ends. */
interface Match {
  readonly at: Branch;
  readonly pathValues: readonly string[];
}

const UNKNOWN: Route = { kind: 'unknown' };

export class Router {
  readonly #root = branch();

  constructor(operations: readonly Operation[]) {
    for (const operation of operations) {
      let at = this.#root;
      for (const part of operation.path.slice(1).split('/')) {
        if (part.startsWith('{')) {
          at = at.parameter ??= branch();
        } else {
          const next: Branch = at.literals.get(part) ?? branch();
          at.literals.set(part, next);
          at = next;
        }
      }
      if (at.operations.has(operation.method)) {
        throw new Error(`${operation.method} ${operation.path} is there twice`);
      }
      at.operations.set(operation.method, operation);
    }
  }

  /** Finds the route of a request. `parts` are the decoded segments of the path below `/v2`. */
  route(method: string, parts: readonly string[]): Route {
    const matches: Match[] = [];
    collectMatches(matches, this.#root, parts, 0, []);
    for (const { at, pathValues } of matches) {
      const operation = at.operations.get(method);
      if (operation !== undefined) return { kind: 'found', operation, pathValues };
    }
    const methods = matches.flatMap(({ at }) => [...at.operations.values()].map((each) => each.method));
    return methods.length === 0 ? UNKNOWN : { kind: 'other-methods', methods };
  }
}

function branch(): Branch {
  return { literals: new Map(), parameter: undefined, operations: new Map() };
}

/**
 * Adds to `matches` the routes below a branch that match the rest of the path.
 * @param depth the number of path segments that have led to this branch
 */
function collectMatches(
  matches: Match[],
  at: Branch,
  parts: readonly string[],
  depth: number,
  pathValues: readonly string[],
): void {
  const part = parts[depth];
  if (part === undefined) {
    matches.push({ at, pathValues });
    return;
  }
  const literal = at.literals.get(part);
  if (literal !== undefined) collectMatches(matches, literal, parts, depth + 1, pathValues);
  if (at.parameter !== undefined && part !== '')
    collectMatches(matches, at.parameter, parts, depth + 1, [...pathValues, part]);
}
