/**
 * Makes `nats-server` load a renewed certificate or CA. The server reads its TLS files only at a start or a reload, and a reload
 * keeps its routes open.
 */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { messageOf } from '@grevy/protocol/message-of';
import type { ClusterTls } from '../cluster-settings.js';
import type { WaitingOptions } from '../jetstream/until-answered.js';
import { CERTIFICATE_CHECK_PERIOD_MS } from '../limits.js';
import { repeatUntilClosed } from './repeat-until-closed.js';
import type { SystemAccount } from './system-account.js';

export class CertificateRenewal {
  /** The digests of the files that the server has loaded, and of those that it has last rejected. */
  #loaded: string;
  #rejected: string | undefined;

  /**
   * Creates the renewal with the digest of the current TLS files. Call this before the server starts, so that a renewal during
   * the start is noticed.
   */
  static async beforeStart(tls: ClusterTls): Promise<CertificateRenewal> {
    return new CertificateRenewal(tls, await digestOf(tls));
  }

  private constructor(
    private readonly tls: ClusterTls,
    loaded: string,
  ) {
    this.#loaded = loaded;
  }

  follow(system: SystemAccount, waiting: WaitingOptions): void {
    repeatUntilClosed(CERTIFICATE_CHECK_PERIOD_MS, waiting, async () => {
      const digest = await digestOf(this.tls);
      if (digest === this.#loaded) return;
      try {
        await system.reloadOwnServer();
        this.#loaded = digest;
        waiting.onWaiting('The cluster port has loaded its changed certificate files.');
      } catch (error) {
        if (digest === this.#rejected) return;
        this.#rejected = digest;
        waiting.onWaiting(
          `The cluster port keeps its certificate, because nats-server has not loaded the changed files: ${messageOf(error)}`,
        );
      }
    });
  }
}

/** Hashes the TLS files. An unreadable file counts as empty, and the server reports the problem when it reloads. */
async function digestOf({ certificateChainPath, privateKeyPath, caPath }: ClusterTls): Promise<string> {
  const hash = createHash('sha256');
  for (const path of [certificateChainPath, privateKeyPath, caPath])
    if (path !== undefined) hash.update(await readFile(path).catch(() => ''));
  return hash.digest('hex');
}
