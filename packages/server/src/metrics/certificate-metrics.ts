/** The metrics for the certificates of the ports that use TLS. */
import type { Registry } from '@prometheus-io/client';
import type { ServedCertificate, ServedCertificates } from '../served-certificates.js';
import { registerScrapedMetrics, type Sample, type ScrapedMetric } from './scraped-metrics.js';

const METRICS: readonly ScrapedMetric<readonly ServedCertificate[]>[] = [
  {
    name: 'grevy_certificate_expiry_timestamp_seconds',
    help: 'When the first certificate expires of the chain that a port presents to new connections',
    labelNames: ['port'],
    read: (certificates) => earliest(certificates, 'expiresMs'),
  },
  {
    name: 'grevy_certificate_overdue_timestamp_seconds',
    help: 'When a certificate of that chain becomes a problem unless it is renewed',
    labelNames: ['port'],
    read: (certificates) => earliest(certificates, 'overdueMs'),
  },
];

function earliest(
  certificates: readonly ServedCertificate[],
  time: 'expiresMs' | 'overdueMs',
): readonly Sample[] {
  return [...Map.groupBy(certificates, ({ port }) => port)].map(([port, chain]) => [
    { port },
    Math.min(...chain.map((certificate) => certificate[time])) / 1_000,
  ]);
}

export function registerCertificateMetrics(registry: Registry, certificates: ServedCertificates): void {
  registerScrapedMetrics(registry, () => certificates.list(), METRICS);
}
