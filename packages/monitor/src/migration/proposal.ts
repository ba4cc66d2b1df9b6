/**
 * Proposes a mapping from the elements of one process version to those of another. The engine validates the mapping in a dry run.
 */

export interface Node {
  readonly id: string;
  readonly name: string;
  readonly type: string;
}

export interface Graph {
  readonly elements: ReadonlyMap<string, Node>;
  readonly flows: ReadonlyMap<string, { readonly source: string; readonly target: string }>;
}

export interface Proposal {
  readonly targetId: string;
  readonly reason: 'Same ID' | 'Same name' | 'Same place';
}

/**
 * Returns a proposal for each source element, keyed by its ID. An element without exactly one obvious counterpart has no entry.
 */
export function proposeMapping(source: Graph, target: Graph): ReadonlyMap<string, Proposal> {
  const [sources, targets] = [mappableIn(source), mappableIn(target)];
  const proposals = new Map<string, Proposal>();
  const takenIds = new Set<string>();
  const match = (reason: Proposal['reason'], featureOf: (node: Node, graph: Graph) => string) => {
    const unmatched = sources.filter(({ id }) => !proposals.has(id));
    const free = targets.filter(({ id }) => !takenIds.has(id));
    const candidates = uniqueBy(free, (node) => `${node.type} ${featureOf(node, target)}`);
    for (const [feature, { id }] of uniqueBy(
      unmatched,
      (node) => `${node.type} ${featureOf(node, source)}`,
    )) {
      const targetId = candidates.get(feature)?.id;
      if (targetId === undefined) continue;
      proposals.set(id, { targetId, reason });
      takenIds.add(targetId);
    }
  };
  match('Same ID', ({ id }) => id);
  match('Same name', ({ name }) => name);
  match('Same place', placeOf);
  return proposals;
}

/** Returns the nodes that a migration can map: the elements, and the sequence flows on which tokens can wait. */
export function mappableIn({ elements, flows }: Graph): readonly Node[] {
  const nameOf = (id: string) => elements.get(id)?.name ?? id;
  const intoGateways = [...flows]
    .filter(([, { target }]) => /^(parallel|inclusive)Gateway$/.test(elements.get(target)?.type ?? ''))
    .map(([id, { source, target }]) => ({
      id,
      name: `${nameOf(source)} → ${nameOf(target)}`,
      type: 'sequenceFlow',
    }));
  return [...elements.values(), ...intoGateways];
}

/**
 * Describes an element's position by its neighbours, for matching. An element without neighbours is described by its ID, so it
 * matches only itself.
 */
function placeOf({ id }: Node, { flows }: Graph): string {
  const neighbours = [...flows.values()].flatMap(({ source, target }) => {
    if (target === id) return [`from ${source}`];
    return source === id ? [`to ${target}`] : [];
  });
  return neighbours.length === 0 ? id : JSON.stringify(neighbours.sort());
}

/** Indexes nodes by a key, and leaves out all nodes whose key is not unique. */
function uniqueBy(nodes: readonly Node[], keyOf: (node: Node) => string): ReadonlyMap<string, Node> {
  const unique = new Map<string, Node>();
  const seen = new Set<string>();
  for (const node of nodes) {
    const key = keyOf(node);
    if (seen.has(key)) unique.delete(key);
    else unique.set(key, node);
    seen.add(key);
  }
  return unique;
}
