/** Memberships that can be followed in both directions, including the indirect ones through groups, roles and mapping rules. */
import { type ContainerType, type OwnerType, qualifiedId } from '@grevy/protocol';

type HolderType = OwnerType | ContainerType;
export type Holder = readonly [type: HolderType, id: string];

interface Node {
  readonly holder: Holder;
  readonly containers: Node[];
  readonly members: Node[];
}

export class MembershipGraph {
  readonly #nodes = new Map<string, Node>();

  add(container: Holder, member: Holder): void {
    const [outer, inner] = [this.#stored(container), this.#stored(member)];
    outer.members.push(inner);
    inner.containers.push(outer);
  }

  /**
   * Follows memberships transitively in one direction, starting at the given users, groups or other identities (`holders`).
   * Returns the IDs of all reached identities of `type`, including the starting ones.
   */
  reach(
    holders: readonly Holder[],
    direction: 'containers' | 'members',
    type: HolderType,
  ): ReadonlySet<string> {
    const nodes = new Set(holders.map((holder) => this.#nodeOf(holder)));
    // Iterating over a `Set` also visits the items that are added during the iteration.
    for (const node of nodes) for (const next of node[direction]) nodes.add(next);
    return new Set([...nodes].filter(({ holder }) => holder[0] === type).map(({ holder }) => holder[1]));
  }

  #nodeOf(holder: Holder): Node {
    return this.#nodes.get(qualifiedId(...holder)) ?? { holder, containers: [], members: [] };
  }

  #stored(holder: Holder): Node {
    const node = this.#nodeOf(holder);
    this.#nodes.set(qualifiedId(...holder), node);
    return node;
  }
}
