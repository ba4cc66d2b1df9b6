/** The byte transport of a remote bus. Its implementation decides whether the other end is a thread, a process or a machine. */
export interface Channel {
  /**
   * Sends bytes and takes ownership of them, so the caller must not use them afterwards. They arrive once and in order, or not at
   * all.
   */
  send(bytes: Uint8Array): void;
  /**
   * Registers the receiver. Call it once, before the first bytes arrive. A listener throws if it cannot read the bytes, which
   * closes the channel.
   */
  onBytes(listener: (bytes: Uint8Array) => void): void;
  /**
   * Calls each listener once, when nothing more will arrive.
   * @param listener receives the number of sends that may have arrived, or undefined if all may have
   */
  onClosed(listener: (arrived?: number) => void): void;
}
