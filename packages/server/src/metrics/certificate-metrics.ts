/** The certificates of the ports that use TLS. */
import type { Registry } from 'prom-client';
import type { ServedCertificate, ServedCertificates } from '../served-certificates.js';
import { registerScrapedMetrics, type ScrapedMetric } from './scraped-metrics.js';

const METRICS: readonly ScrapedMetric<readonly ServedCertificate[]>[] = [
  {
    name: 'grevy_certificate_expiry_timestamp_seconds',
    help: 'When the certificate that a port presents to new connections expires',
    labelNames: ['port'],
    read: (certificates) => certificates.map(({ port, expiresMs }) => [{ port }, expiresMs / 1_000]),
  },
];

export function registerCertificateMetrics(registry: Registry, certificates: ServedCertificates): void {
  registerScrapedMetrics(registry, () => certificates.list(), METRICS);
}
