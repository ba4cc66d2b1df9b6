/** When the certificates of this server's ports expire. Each port is asked what it has loaded, because its files may be newer. */
import { X509Certificate } from 'node:crypto';
import type { NatsReport } from '@grevy/cluster/gateway';
import type { TlsKeys } from '@grevy/gateway';
import { resultInTime } from './metrics/scraped-metrics.js';

export interface ServedCertificate {
  readonly port: 'grpc' | 'rest' | 'cluster';
  readonly expiresMs: number;
}

interface ClientPort {
  tlsKeys(): TlsKeys | undefined;
}

export class ServedCertificates {
  readonly #clientPorts = new Map<'grpc' | 'rest', ClientPort>();
  #natsReport: (() => Promise<NatsReport>) | undefined;
  #clusterExpiresMs: number | undefined;

  addClientPort(name: 'grpc' | 'rest', port: ClientPort): void {
    this.#clientPorts.set(name, port);
  }

  addClusterPort(natsReport: () => Promise<NatsReport>): void {
    this.#natsReport = natsReport;
  }

  /** Ports without TLS are left out. While `nats-server` does not respond, its last answer counts. */
  async list(): Promise<readonly ServedCertificate[]> {
    const certificates: ServedCertificate[] = [];
    for (const [port, served] of this.#clientPorts) {
      const chain = served.tlsKeys()?.certificateChain;
      if (chain !== undefined)
        certificates.push({ port, expiresMs: Date.parse(new X509Certificate(chain).validTo) });
    }
    const report = this.#natsReport && (await resultInTime(this.#natsReport()));
    const expiresMs = (this.#clusterExpiresMs =
      report?.server?.certificateExpiresMs ?? this.#clusterExpiresMs);
    if (expiresMs !== undefined) certificates.push({ port: 'cluster', expiresMs });
    return certificates;
  }
}
