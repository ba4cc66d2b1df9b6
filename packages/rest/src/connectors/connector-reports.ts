/**
 * Stores the last report of each process that runs connectors. Brokers keep the reports only in memory, because they are resent
 * regularly (ADR 160).
 */
import type { ReportedListener } from '@grevy/api';
import {
  CONNECTOR_REPORT_RETENTION_MS,
  MAX_CONNECTOR_RUNTIMES,
  MAX_CONNECTOR_REPORT_BYTES,
} from '../limits.js';

/** The report of one connector runtime. It consists of plain JSON values. */
export interface ConnectorReport {
  /**
   * The report's ID, which is a JSON list of the caller that sent it and the runtime's own ID. It includes the caller so that
   * nobody can replace another caller's report.
   */
  readonly id: string;
  readonly host: string;
  /** The tenant IDs of the report, or null for all tenants. */
  readonly tenantIds: readonly string[] | null;
  readonly isStopping: boolean;
  readonly listeners: readonly ReportedListener[];
}

/** A report with its age. An age is used instead of a date, so that the clocks of the machines need not agree. */
export type AgedConnectorReport = ConnectorReport & { readonly ageMs: number };

export interface ConnectorReportStore {
  put(report: ConnectorReport): Promise<void>;
  list(): Promise<readonly AgedConnectorReport[]>;
}

interface KeptReport {
  readonly reporter: string;
  /** The report serialized as JSON, so that its size is known and it retains no part of the request. */
  readonly json: Buffer;
  readonly receivedMs: number;
}

export class ConnectorReports implements ConnectorReportStore {
  /** The reports by ID, the oldest first. */
  readonly #byId = new Map<string, KeptReport>();

  /**
   * Creates an empty store.
   * @param nowMs returns the monotonic time in ms
   */
  constructor(private readonly nowMs: () => number) {}

  put(report: ConnectorReport): Promise<void> {
    const [reporter] = JSON.parse(report.id) as readonly unknown[];
    const json = Buffer.from(JSON.stringify(report));
    this.#byId.delete(report.id);
    this.#byId.set(report.id, { reporter: String(reporter), json, receivedMs: this.nowMs() });
    this.#forgetOld();
    this.#evictBeyond(MAX_CONNECTOR_RUNTIMES, () => 1);
    this.#evictBeyond(MAX_CONNECTOR_REPORT_BYTES, (kept) => kept.json.length);
    return Promise.resolve();
  }

  list(): Promise<readonly AgedConnectorReport[]> {
    this.#forgetOld();
    const now = this.nowMs();
    return Promise.resolve(
      [...this.#byId.values()].map(({ json, receivedMs }) => ({
        ...(JSON.parse(json.toString()) as ConnectorReport),
        ageMs: now - receivedMs,
      })),
    );
  }

  #forgetOld(): void {
    for (const [id, { receivedMs }] of this.#byId) {
      if (this.nowMs() - receivedMs < CONNECTOR_REPORT_RETENTION_MS) return;
      this.#byId.delete(id);
    }
  }

  /**
   * Evicts reports until their total size is within the limit. The oldest report of the reporter that uses the most space goes
   * first, so that one reporter cannot displace the reports of others.
   */
  #evictBeyond(limit: number, sizeOf: (kept: KeptReport) => number): void {
    for (;;) {
      const usage = new Map<string, { readonly oldestId: string; size: number }>();
      for (const [id, kept] of this.#byId) {
        const used = usage.getOrInsertComputed(kept.reporter, () => ({ oldestId: id, size: 0 }));
        used.size += sizeOf(kept);
      }
      const all = [...usage.values()];
      if (all.reduce((sum, { size }) => sum + size, 0) <= limit) return;
      this.#byId.delete(all.reduce((most, used) => (used.size > most.size ? used : most)).oldestId);
    }
  }
}
