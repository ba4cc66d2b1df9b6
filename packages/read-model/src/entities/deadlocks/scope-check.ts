/** Checks one scope in which tokens wait at joins, and stores its deadlocks. */
import { inflateRawSync } from 'node:zlib';
import { deadlockedJoins, flowGraphOf, type GraphNode } from '@grevy/bpmn/document';
import { BoundedMap } from '@grevy/runtime';
import { MAX_CACHED_FLOW_GRAPHS } from '../../limits.js';
import type { Database, Statement } from '../../storage/sqlite.js';
import { ACTIVE } from '../../storage/states.js';
import type { ElementRow } from '../process-definitions/row.js';
import type { ResourceRow } from '../resources/row.js';
import { waitingTokens } from '../sequence-flows/waiting-tokens.js';

export interface WaitingScope {
  readonly key: number;
  readonly instance: number;
  readonly definition: number;
  readonly tokens: string;
}

/** The nodes of a flow graph, by their ids in the table `elements`. */
type Nodes = ReadonlyMap<number, GraphNode | undefined>;

export class ScopeCheck {
  readonly #graphs = new BoundedMap<number, Nodes>(MAX_CACHED_FLOW_GRAPHS);
  readonly #activeElements: Statement<{ element: number }>;
  readonly #insert: Statement;

  constructor(private readonly database: Database) {
    this.#activeElements =
      database.prepare(`SELECT element FROM elementInstances INDEXED BY elementInstancesByScope
      WHERE instance = ?1 AND scope IS nullif(?2, ?1) AND state = ${ACTIVE}`);
    this.#insert =
      database.prepare(`INSERT OR REPLACE INTO deadlocks (scope, instance, unreachableFlowIds, upstreamDeadlocks, element)
      SELECT ?, ?, ?, ?, id FROM elements WHERE definition = ? AND elementId = ?`);
  }

  /**
   * Checks whether the joining gateways of a scope are deadlocked, and stores the deadlocks.
   * @param someActive a few elements that are known to be active. If they already rule out a deadlock, the query for all active
   * elements is skipped.
   */
  run({ key, instance, definition, tokens }: WaitingScope, someActive: readonly number[] = []): void {
    const nodes = this.#nodesOf(definition);
    const flows = [...waitingTokens(tokens).keys()];
    const nodesAt = (ids: readonly number[]) => ids.flatMap((id) => nodes.get(id) ?? []);
    // Report no deadlock if an element is not in this definition's graph. That happens while a large migration is applied in
    // parts.
    const joinsWith = (active: readonly number[]) =>
      [...flows, ...active].every((id) => nodes.get(id) !== undefined)
        ? deadlockedJoins(nodesAt(flows), nodesAt(active))
        : [];
    if (someActive.length > 0 && joinsWith(someActive).length === 0) return;
    const active = this.#activeElements.all(instance, key).map(({ element }) => element);
    for (const { join, unreachableFlows, upstreamDeadlocks } of joinsWith(active)) {
      const flowIds = JSON.stringify(unreachableFlows.map(({ id }) => id));
      this.#insert.run(key, instance, flowIds, upstreamDeadlocks, definition, join.id);
    }
  }

  #nodesOf(definition: number): Nodes {
    const cached = this.#graphs.get(definition);
    if (cached !== undefined) return cached;
    const file = this.database
      .prepare<Pick<ResourceRow, 'content'> & { processId: string }>(
        'SELECT content, processId FROM resources JOIN definitions d USING (key) JOIN processes p ON p.id = d.process WHERE key = ?',
      )
      .get(definition);
    if (file === undefined) return new Map();
    const graph = flowGraphOf(inflateRawSync(file.content), file.processId);
    const elements = this.database
      .prepare<Pick<ElementRow, 'id' | 'elementId'>>(
        'SELECT id, elementId FROM elements WHERE definition = ?',
      )
      .all(definition);
    const nodes = new Map(elements.map(({ id, elementId }) => [id, graph.get(elementId)]));
    this.#graphs.set(definition, nodes);
    return nodes;
  }
}
