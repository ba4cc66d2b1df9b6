/** The part of `snappyjs` that is used; the package has no types. */
declare module 'snappyjs' {
  /** @throws Error if the block is not valid, or would be longer than `maxLength` */
  export function uncompress(compressed: Uint8Array, maxLength: number): Uint8Array;
}
