/** Identifies the cause of a failed connection from the transport's error description. */

/** Returns whether the connection failed because the client uses TLS and the gateway does not. */
export function lacksEncryption(description: string): boolean {
  return /wrong version number|packet length too long|before secure TLS connection/.test(description);
}

/** Returns the problem with the gateway's certificate, or undefined if the description mentions none. */
export function certificateProblem(description: string): string | undefined {
  return /\b(?:unable to verify|self[- ]signed certificate|unable to get|Hostname\/IP does not match|certificate has expired)[^:.]*/.exec(
    description,
  )?.[0];
}
