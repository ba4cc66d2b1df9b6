/** Watches the TLS files, so that new connections use renewed certificates without a restart. */
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { TLS_RELOAD_INTERVAL_MS } from './limits.js';
import type { Logger } from './logger.js';
import { type TlsKeys, type TlsSettings, readTlsKeys } from './tls.js';

/**
 * Polls the TLS files, and returns a function that stops polling. If the files are unusable, it logs that and keeps the previous
 * keys, because the certificate and the key are rarely replaced at the same instant.
 */
export function followTlsFiles(
  files: TlsSettings,
  keys: TlsKeys,
  replace: (keys: TlsKeys) => void,
  logger: Logger,
  runtime: Runtime,
  intervalMs = TLS_RELOAD_INTERVAL_MS,
): () => void {
  let current = keys;
  const poll = (): void => {
    timer = runtime.after(intervalMs, poll);
    try {
      const read = readTlsKeys(files);
      if (read === undefined || sameKeys(read, current)) return;
      replace(read);
      current = read;
      logger.info({ file: files.certificateChainPath }, 'The certificate was replaced');
    } catch (error) {
      const cause = messageOf(error);
      logger.warn({ cause }, 'The changed TLS files cannot be used, so the previous keys stay in use');
    }
  };
  let timer = runtime.after(intervalMs, poll);
  return () => timer.cancel();
}

function sameKeys(one: TlsKeys, other: TlsKeys): boolean {
  return (
    sameFile(one.certificateChain, other.certificateChain) &&
    sameFile(one.privateKey, other.privateKey) &&
    sameFile(one.clientCa, other.clientCa)
  );
}

function sameFile(one: Uint8Array | undefined, other: Uint8Array | undefined): boolean {
  return one === undefined || other === undefined ? one === other : Buffer.compare(one, other) === 0;
}
