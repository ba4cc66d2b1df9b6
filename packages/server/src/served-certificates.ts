/**
 * Tracks when the certificates of this server's ports expire. It queries each port for its loaded certificate, because the files
 * may be newer.
 */
import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { NatsReport } from '@grevy/cluster/gateway';
import type { TlsKeys } from '@grevy/gateway';
import { resultInTime } from './metrics/scraped-metrics.js';

/** One certificate of a port's chain. */
export interface ServedCertificate {
  readonly port: 'grpc' | 'rest' | 'cluster';
  readonly isIssuer: boolean;
  readonly expiresMs: number;
  /** The time by which the certificate should have been renewed. */
  readonly overdueMs: number;
}

interface ClientPort {
  tlsKeys(): TlsKeys | undefined;
}

/**
 * Defines when a certificate's renewal is overdue. The remaining validity must be below both `shareLeft` of the certificate's
 * lifetime and `maxLeftMs`. Automatic renewal usually happens earlier, with a third of the lifetime or 30 days left.
 */
const OVERDUE = { shareLeft: 1 / 5, maxLeftMs: 14 * 24 * 3_600_000 };

const PEM_CERTIFICATE = /-----BEGIN [A-Z0-9 ]*CERTIFICATE-----[^-]+-----END [A-Z0-9 ]*CERTIFICATE-----/g;

export class ServedCertificates {
  readonly #clientPorts = new Map<'grpc' | 'rest', ClientPort>();
  #clusterPort: { readonly natsReport: () => Promise<NatsReport>; readonly chainPath: string } | undefined;
  #clusterChain: readonly ServedCertificate[] = [];

  addClientPort(name: 'grpc' | 'rest', port: ClientPort): void {
    this.#clientPorts.set(name, port);
  }

  addClusterPort(natsReport: () => Promise<NatsReport>, chainPath: string): void {
    this.#clusterPort = { natsReport, chainPath };
  }

  /** Lists the certificates of the ports that use TLS. While `nats-server` does not respond, its last response is used. */
  async list(): Promise<readonly ServedCertificate[]> {
    await resultInTime(this.#readClusterChain());
    const ofClients = [...this.#clientPorts].flatMap(([port, served]) =>
      chainOf(port, served.tlsKeys()?.certificateChain.toString() ?? ''),
    );
    return [...ofClients, ...this.#clusterChain];
  }

  /**
   * Reads the certificate chain of the cluster port. `nats-server` reports only the expiry date of its own certificate, so the
   * chain is read from the certificate file. The file is ignored if its first certificate has a different expiry date.
   */
  async #readClusterChain(): Promise<void> {
    if (this.#clusterPort === undefined) return;
    const expiresMs = (await this.#clusterPort.natsReport()).server?.certificateExpiresMs;
    if (expiresMs === undefined) return;
    const ofFile = await readFile(this.#clusterPort.chainPath, 'utf8')
      .then((text) => chainOf('cluster', text))
      .catch(() => []);
    this.#clusterChain = [ofFile, this.#clusterChain].find(([own]) => own?.expiresMs === expiresMs) ?? [
      { port: 'cluster', isIssuer: false, expiresMs, overdueMs: expiresMs - OVERDUE.maxLeftMs },
    ];
  }
}

function chainOf(port: ServedCertificate['port'], pem: string): readonly ServedCertificate[] {
  const chain = Array.from(pem.matchAll(PEM_CERTIFICATE), ([text]) => {
    const { validFrom, validTo } = new X509Certificate(text);
    return { expiresMs: Date.parse(validTo), lifeMs: Date.parse(validTo) - Date.parse(validFrom) };
  });
  return chain.map(({ expiresMs, lifeMs }, index) => {
    // A certificate is overdue when only a certain fraction of its lifetime is left. The chain is renewed only together with the
    // leaf certificate, so an issuer certificate is judged by at least the leaf's lifetime.
    const leftMs = Math.max(lifeMs, chain[0]?.lifeMs ?? 0) * OVERDUE.shareLeft;
    return {
      port,
      isIssuer: index > 0,
      expiresMs,
      overdueMs: expiresMs - Math.min(leftMs, OVERDUE.maxLeftMs),
    };
  });
}
