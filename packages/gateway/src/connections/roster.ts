/**
 * An unordered collection for many short-lived objects, such as calls. A `Set` would keep removed members from being
 * garbage-collected for a long time (see `PassingValues`).
 */

/** The index that stands for "not in the roster". */
export const NOWHERE = -1;

export class Roster<Member> implements Iterable<Member> {
  readonly #places: (Member | undefined)[] = [];
  readonly #free: number[] = [];

  get size(): number {
    return this.#places.length - this.#free.length;
  }

  /** Adds a member, and returns its index, which stays valid until `leave`. */
  enter(member: Member): number {
    const place = this.#free.pop() ?? this.#places.length;
    this.#places[place] = member;
    return place;
  }

  /** Removes a member. Does nothing if it was already removed, even if its index has been reused since. */
  leave(place: number, member: Member): void {
    if (place === NOWHERE || this.#places[place] !== member) return;
    this.#places[place] = undefined;
    this.#free.push(place);
  }

  /** Iterates over the members. Members may be removed during the iteration. */
  *[Symbol.iterator](): Generator<Member, void, undefined> {
    for (const member of this.#places) if (member !== undefined) yield member;
  }
}
