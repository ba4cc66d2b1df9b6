/**
 * Things that come and go by the thousand, such as calls, in no particular order. A `Set` would keep them from the garbage
 * collector long after they have gone (see `PassingValues`).
 */

/** The place of what is not on a roster. */
export const NOWHERE = -1;

export class Roster<Member> implements Iterable<Member> {
  readonly #places: (Member | undefined)[] = [];
  readonly #free: number[] = [];

  get size(): number {
    return this.#places.length - this.#free.length;
  }

  /** @returns its place, which it has until `leave` */
  enter(member: Member): number {
    const place = this.#free.pop() ?? this.#places.length;
    this.#places[place] = member;
    return place;
  }

  /** Does nothing if the member has left already, even when another one has its place by now. */
  leave(place: number, member: Member): void {
    if (place === NOWHERE || this.#places[place] !== member) return;
    this.#places[place] = undefined;
    this.#free.push(place);
  }

  /** Members may leave meanwhile. */
  *[Symbol.iterator](): Generator<Member, void, undefined> {
    for (const member of this.#places) if (member !== undefined) yield member;
  }
}
