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
   * Registers a listener that is called once, when the channel has closed and nothing more will arrive.
   * @param listener receives how many of this side's `send` calls may have reached the other side, or undefined if all may have
   */
  onClosed(listener: (arrived?: number) => void): void;
  /**
   * Returns whether the other side has not been heard lately. Only a channel that a member of a cluster has accepted has this,
   * because only there can the other side be cut off and still be running.
   */
  readonly isSilent?: (() => boolean) | undefined;
}
