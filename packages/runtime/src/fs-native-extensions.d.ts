/** Type declarations for the part of this library that Grevy uses. The library ships no types. */
declare module 'fs-native-extensions' {
  /** Locks the open file exclusively, or returns false when another open file holds the lock. */
  export function tryLock(fd: number): boolean;
}
