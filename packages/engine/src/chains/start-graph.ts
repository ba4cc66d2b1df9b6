/** Finds the process definitions that a chain starts in a cycle, through messages and signals (ADR 266). */
import type { Key, StartEdge } from '@grevy/protocol';
import { MAX_START_EDGES } from '../limits.js';

export class StartGraph {
  #edges: readonly StartEdge[] = [];
  #fedByCycle: ReadonlySet<Key> = new Set();

  get edges(): readonly StartEdge[] {
    return this.#edges;
  }

  /**
   * Whether the definition lies on a cycle or is started from one. A graph at its size limit may have missed a cycle, so it
   * assumes one.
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
 * Returns the definitions that are part of a cycle of starts, or that such a cycle starts. It finds them by repeatedly removing
 * the edges of definitions that no other edge starts.
 */
function fedByCycle(edges: readonly StartEdge[]): ReadonlySet<Key> {
  const started = new Set(edges.map(({ to }) => to));
  const left = edges.filter(({ from }) => started.has(from));
  return left.length === edges.length ? started : fedByCycle(left);
}
