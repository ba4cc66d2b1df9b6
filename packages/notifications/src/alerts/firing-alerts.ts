/**
 * Compares the conditions that hold with the alerts that are firing, and decides which alerts fire and clear (ADR 210).
 *
 * Invariants:
 *  1. An alert changes only after consecutive readings have contradicted it for a while. An unknown condition restarts that wait,
 *     and so does a new leader, because the waits are not stored.
 *  2. Each tenant and kind has a quota of alerts. The conditions beyond the quota share one summary until they get their turn.
 */
import { createHash } from 'node:crypto';
import type { Runtime } from '@grevy/protocol';
import { ALERT_QUOTA, MAX_ALERT_BYTES, MAX_FIRING_ALERTS_BYTES } from '../limits.js';
import type { AlertKind, AlertTiming } from '../settings.js';
import type { Condition, ConditionReading } from './alert-source.js';
import type { Alert, AlertEvent } from './alert.js';

type Scope = Pick<Alert, 'kind' | 'tenantId'>;

interface QuotaUse extends Scope {
  readonly sinceMs: number;
  fired: number;
  hasSummary: boolean;
}

export interface FiringState {
  alerts: readonly Alert[];
  quotas: readonly QuotaUse[];
  /** Of all alerts that have ever fired. */
  firedCount: number;
}

/** Returns whether the change of this name has been pending in consecutive readings for the delay. */
type HasLasted = (change: string, delayMs: number) => boolean;

export class FiringAlerts {
  /** For each kind, the monotonic times since which its changes have been pending. */
  readonly #pending = new Map<AlertKind, ReadonlyMap<string, number>>();
  #storedBytes = 0;

  constructor(
    readonly state: FiringState,
    private readonly timing: AlertTiming,
    private readonly runtime: Runtime,
  ) {}

  update(reading: ConditionReading): readonly AlertEvent[] {
    const { state, timing } = this;
    const { kind, conditions } = reading;
    const atMs = this.runtime.now();
    const hasLasted = this.#nextReading(kind);
    // The clock may have been set back.
    state.quotas = state.quotas.filter(({ sinceMs }) => Math.abs(atMs - sinceMs) < ALERT_QUOTA.periodMs);
    const firing = state.alerts.filter((alert) => alert.kind === kind);
    const firingKeys = new Set(firing.map(({ condition }) => condition?.key));
    const unreported = conditions.filter(({ key }) => !firingKeys.has(key));

    const holdingKeys = new Set(conditions.map(({ key }) => key));
    const summarizedTenants = new Set(unreported.map(({ tenantId }) => tenantId));
    const mayHold = ({ condition, tenantId }: Alert) =>
      reading.problem !== undefined ||
      (condition ? holdingKeys.has(condition.key) : summarizedTenants.has(tenantId));
    const cleared = firing.filter((alert) => !mayHold(alert) && hasLasted(alert.id, timing.clearAfterMs));
    state.alerts = state.alerts.filter((alert) => !cleared.includes(alert));

    const delayMs = kind === 'unserved-jobs' ? timing.unservedAfterMs : 0;
    const due = unreported.filter(({ key, isUncertain }) => isUncertain !== true && hasLasted(key, delayMs));
    this.#storedBytes = bytesOf(state);
    const fired = [...largestFirstByTenant(due)].flatMap(([tenantId, ofTenant]) =>
      this.#fireWithinQuota({ kind, tenantId }, ofTenant),
    );
    return [
      ...fired.map((alert): AlertEvent => ({ state: 'firing', alert, atMs })),
      ...cleared.map((alert): AlertEvent => ({ state: 'cleared', alert, atMs })),
    ];
  }

  /** A change that the returned function is not called for is no longer pending. */
  #nextReading(kind: AlertKind): HasLasted {
    const nowMs = this.runtime.monotonicMs();
    const before = this.#pending.get(kind);
    const pending = new Map<string, number>();
    this.#pending.set(kind, pending);
    return (change, delayMs) => {
      const sinceMs = before?.get(change);
      pending.set(change, sinceMs ?? nowMs);
      return sinceMs !== undefined && nowMs - sinceMs >= delayMs;
    };
  }

  #fireWithinQuota(scope: Scope, due: readonly Condition[]): readonly Alert[] {
    if (this.#storedBytes >= MAX_FIRING_ALERTS_BYTES.withSummaries) return [];
    const quota = this.#quotaOf(scope);
    const firing = this.state.alerts.filter((alert) => isIn(scope, alert));
    const summary = firing.find(({ condition }) => condition === undefined);
    const allowed = Math.min(
      ALERT_QUOTA.perPeriod - quota.fired,
      ALERT_QUOTA.atOnce - firing.length + (summary ? 1 : 0),
    );
    const fired: Alert[] = [];
    for (const condition of due) {
      if (fired.length >= allowed || this.#storedBytes >= MAX_FIRING_ALERTS_BYTES.ofConditions) break;
      if (bytesOf(condition) > MAX_ALERT_BYTES) continue;
      fired.push(this.#fire({ ...scope, condition, count: condition.count }, condition));
    }
    quota.fired += fired.length;
    return [...fired, ...this.#summarize({ ...scope, count: due.length - fired.length }, summary, due[0])];
  }

  /** A summary that has grown fires again, once in a period, because it would otherwise hide every new cause. */
  #summarize(
    content: Omit<Alert, 'id'>,
    summary: Alert | undefined,
    origin: Condition | undefined,
  ): readonly Alert[] {
    const replace = (changed: Alert): Alert => {
      this.state.alerts = this.state.alerts.map((alert) => (alert === summary ? changed : alert));
      return changed;
    };
    const { count } = content;
    const quota = this.#quotaOf(content);
    if (summary !== undefined && count < summary.count) replace({ ...summary, count });
    if (quota.hasSummary || count <= (summary?.count ?? 0)) return [];
    quota.hasSummary = true;
    if (summary === undefined) return [this.#fire(content, origin)];
    return [replace({ ...summary, count, repetitions: (summary.repetitions ?? 0) + 1 })];
  }

  #quotaOf(scope: Scope): QuotaUse {
    const known = this.state.quotas.find((quota) => isIn(scope, quota));
    if (known !== undefined) return known;
    const quota = { ...scope, sinceMs: this.runtime.now(), fired: 0, hasSummary: false };
    this.state.quotas = [...this.state.quotas, quota];
    this.#storedBytes += bytesOf(quota);
    return quota;
  }

  /** A leader that repeats a decision which a crash has lost arrives at the same ID, whereas another installation does not. */
  #fire(content: Omit<Alert, 'id'>, origin: Condition | undefined): Alert {
    const { state } = this;
    state.firedCount += 1;
    const identity = JSON.stringify([state.firedCount, content.tenantId, origin?.subject, origin?.oldestMs]);
    const hash = createHash('sha256').update(identity).digest('hex').slice(0, 16);
    const alert = { id: `${content.kind}-${hash}`, ...content };
    state.alerts = [...state.alerts, alert];
    this.#storedBytes += bytesOf(alert);
    return alert;
  }
}

function largestFirstByTenant(conditions: readonly Condition[]): ReadonlyMap<string, readonly Condition[]> {
  const byTenant = new Map<string, Condition[]>(conditions.map(({ tenantId }) => [tenantId, []]));
  for (const condition of conditions.toSorted(
    (one, other) => other.count - one.count || other.oldestMs - one.oldestMs,
  ))
    byTenant.get(condition.tenantId)?.push(condition);
  return byTenant;
}

function isIn(scope: Scope, { kind, tenantId }: Scope): boolean {
  return kind === scope.kind && tenantId === scope.tenantId;
}

function bytesOf(value: object): number {
  return Buffer.byteLength(JSON.stringify(value));
}
