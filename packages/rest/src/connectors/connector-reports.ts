/** The last report of each process that runs connectors. Brokers keep them in memory, because they are repeated (ADR 234). */
import type { ReportedListener } from '@grevy/api';
import { CONNECTOR_REPORT_RETENTION_MS, MAX_CONNECTOR_RUNTIMES } from '../limits.js';

/** Plain JSON. */
export interface ConnectorReport {
  /** Its reporter and its runtime id, so that nobody can replace the report of another. */
  readonly id: string;
  readonly host: string;
  /** Null for all. */
  readonly tenantIds: readonly string[] | null;
  readonly isStopping: boolean;
  readonly listeners: readonly ReportedListener[];
}

/** It has an age instead of a date, so that the clocks of machines need not agree. */
export type AgedConnectorReport = ConnectorReport & { readonly ageMs: number };

export interface ConnectorReportStore {
  put(report: ConnectorReport): Promise<void>;
  list(): Promise<readonly AgedConnectorReport[]>;
}

export class ConnectorReports implements ConnectorReportStore {
  /** The oldest first. */
  readonly #byId = new Map<string, { readonly report: ConnectorReport; readonly receivedMs: number }>();

  /** @param nowMs monotonic time */
  constructor(private readonly nowMs: () => number) {}

  put(report: ConnectorReport): Promise<void> {
    this.#byId.delete(report.id);
    this.#byId.set(report.id, { report, receivedMs: this.nowMs() });
    this.#forgetOld();
    return Promise.resolve();
  }

  list(): Promise<readonly AgedConnectorReport[]> {
    this.#forgetOld();
    const now = this.nowMs();
    return Promise.resolve(
      [...this.#byId.values()].map(({ report, receivedMs }) => ({ ...report, ageMs: now - receivedMs })),
    );
  }

  #forgetOld(): void {
    for (const [id, { receivedMs }] of this.#byId) {
      const isRecent = this.nowMs() - receivedMs < CONNECTOR_REPORT_RETENTION_MS;
      if (isRecent && this.#byId.size <= MAX_CONNECTOR_RUNTIMES) return;
      this.#byId.delete(id);
    }
  }
}
