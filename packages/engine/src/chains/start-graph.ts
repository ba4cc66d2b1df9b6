/**
 * Finds process definitions that start each other in a cycle through messages and signals, while one external command is being
 * processed (ADR 266).
 */
import type { Key, StartEdge } from '@grevy/protocol';
import { MAX_START_EDGES } from '../limits.js';

export class StartGraph {
  #edges: readonly StartEdge[] = [];
  #fedByCycle: ReadonlySet<Key> = new Set();

  get edges(): readonly StartEdge[] {
    return this.#edges;
  }

  /**
   * Returns whether the definition is part of a cycle of processes that start each other, or is started by such a cycle. Once the
   * graph has reached its size limit it may miss cycles, so the result is then always true.
   */
  isFedByCycle(definitionKey: Key): boolean {
    return this.#isFull || this.#fedByCycle.has(definitionKey);
  }

  add(edge: StartEdge): void {
    if (this.#isFull || this.#edges.some(({ from, to }) => from === edge.from && to === edge.to)) return;
    this.#edges = [...this.#edges, edge];
    this.#fedByCycle = fedByCycle(this.#edges);
  }

  get #isFull(): boolean {
    return this.#edges.length >= MAX_START_EDGES;
  }
}

/**
 * Returns the process definitions that start each other in a cycle, and those that such a cycle starts. It repeatedly removes the
 * edges that come from a definition which nothing starts, until only the cycles and their successors remain.
 */
function fedByCycle(edges: readonly StartEdge[]): ReadonlySet<Key> {
  const started = new Set(edges.map(({ to }) => to));
  const left = edges.filter(({ from }) => started.has(from));
  return left.length === edges.length ? started : fedByCycle(left);
}
