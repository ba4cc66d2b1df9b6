/** Returns the next 32-bit id. Ids start at 1, wrap around after four billion, and skip those that are still in use. */
export function nextId(last: number, inUse: { has(id: number): boolean }): number {
  let id = last;
  do id = id === 0xffff_ffff ? 1 : id + 1;
  while (inUse.has(id));
  return id;
}
