/**
 * Compares the current alert conditions with the firing alerts, and decides which alerts fire and which clear (ADR 210).
 *
 * Invariants:
 * 1. An alert fires or clears only after its condition has been in the new state for a while. That delay starts over if the
 *    condition is unknown or the leader changes.
 * 2. Each tenant has a quota for each kind of alert. Conditions beyond the quota share one summary alert until the quota has
 *    room.
 * 3. A process gets another alert only while it has had fewer alerts than remain in the quota, so it cannot use up the whole
 *    quota.
 */
import { createHash } from 'node:crypto';
import type { Runtime } from '@grevy/protocol';
import { ALERT_GROWTH_FACTOR, ALERT_QUOTA, MAX_ALERT_BYTES, MAX_FIRING_ALERTS_BYTES } from '../limits.js';
import type { AlertKind, AlertTiming } from '../settings.js';
import type { Condition, ConditionReading } from './alert-source.js';
import type { Alert, AlertEvent } from './alert.js';
import { foldCauses, placeKey } from './folded-causes.js';

type Scope = Pick<Alert, 'kind' | 'tenantId'>;

interface QuotaUse extends Scope {
  readonly sinceMs: number;
  fired: number;
  /** The number of alerts fired for each process and element, keyed by `placeKey`. A stored state may lack this field. */
  firedByPlace?: Record<string, number>;
  hasSummary: boolean;
}

export interface FiringState {
  alerts: readonly Alert[];
  quotas: readonly QuotaUse[];
  /** The total number of alerts that have ever fired. */
  firedCount: number;
}

/** Returns whether a change, such as firing or clearing an alert, has been due in every evaluation for at least `delayMs`. */
type HasLasted = (change: string, delayMs: number) => boolean;

export class FiringAlerts {
  /**
   * For each kind of alert, the delayed state changes, such as firing or clearing an alert. Each change maps to the monotonic
   * time at which its delay began.
   */
  readonly #pending = new Map<AlertKind, ReadonlyMap<string, number>>();
  #storedBytes = 0;

  constructor(
    readonly state: FiringState,
    private readonly timing: AlertTiming,
    private readonly runtime: Runtime,
  ) {}

  update(reading: ConditionReading): readonly AlertEvent[] {
    const { state, timing } = this;
    const { kind } = reading;
    const atMs = this.runtime.now();
    const hasLasted = this.#nextReading(kind);
    // Drop expired quotas. The absolute difference is used because the clock may have been set back.
    state.quotas = state.quotas.filter(({ sinceMs }) => Math.abs(atMs - sinceMs) < ALERT_QUOTA.periodMs);
    const firing = state.alerts.filter((alert) => alert.kind === kind);
    const firingKeys = new Set(firing.map(({ condition }) => condition?.key));
    const conditions = kind === 'incidents' ? foldCauses(reading.conditions, firingKeys) : reading.conditions;
    const unreported = conditions.filter(({ key }) => !firingKeys.has(key));

    const holding = new Map<string | undefined, Condition>(conditions.map((each) => [each.key, each]));
    const summarizedTenants = new Set(unreported.map(({ tenantId }) => tenantId));
    const mayHold = ({ condition, tenantId }: Alert) =>
      reading.unchecked !== undefined ||
      (condition ? holding.has(condition.key) : summarizedTenants.has(tenantId));
    const cleared = firing.filter((alert) => !mayHold(alert) && hasLasted(alert.id, timing.clearAfterMs));
    state.alerts = state.alerts.filter((alert) => !cleared.includes(alert));
    const grown = firing.flatMap((alert) => this.#repeatIfGrown(alert, holding.get(alert.condition?.key)));

    const due = unreported.filter(
      ({ key, isUncertain, mayBeTransient = kind === 'unserved-jobs' }) =>
        isUncertain !== true && hasLasted(key, mayBeTransient ? timing.unservedAfterMs : 0),
    );
    this.#storedBytes = bytesOf(state);
    const fired = [...largestFirstByTenant(due)].flatMap(([tenantId, ofTenant]) =>
      this.#fireWithinQuota({ kind, tenantId }, ofTenant),
    );
    return [
      ...[...grown, ...fired].map((alert): AlertEvent => ({ state: 'firing', alert, atMs })),
      ...cleared.map((alert): AlertEvent => ({ state: 'cleared', alert, atMs })),
    ];
  }

  /**
   * Starts a new evaluation of the alert conditions of one kind. Returns a function that tells whether a change, such as firing
   * or clearing an alert, has been due for long enough. The delay of a change starts over if this evaluation does not pass it to
   * that function.
   */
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

  /**
   * Fires an alert again if its problem count has grown by `ALERT_GROWTH_FACTOR` over the count stored with the alert. After a
   * whole quota period without firing, the stored count is lowered to the current one. A new outage thus fires the alert even if
   * a few problems of the last outage remain.
   */
  #repeatIfGrown(alert: Alert, condition: Condition | undefined): readonly Alert[] {
    if (condition === undefined || condition.isUncertain === true) return [];
    const { count } = condition;
    const isQuiet = Math.abs(this.runtime.now() - (alert.firedMs ?? 0)) >= ALERT_QUOTA.periodMs;
    if (isQuiet && count < alert.count) this.#change(alert, { count });
    if (count < alert.count * ALERT_GROWTH_FACTOR || bytesOf(condition) > MAX_ALERT_BYTES) return [];
    return [this.#repeat(alert, { condition, count })];
  }

  #repeat(alert: Alert, changes: Partial<Alert>): Alert {
    return this.#change(alert, {
      ...changes,
      repetitions: (alert.repetitions ?? 0) + 1,
      firedMs: this.runtime.now(),
    });
  }

  #change(alert: Alert, changes: Partial<Alert>): Alert {
    const changed = { ...alert, ...changes };
    this.state.alerts = this.state.alerts.map((each) => (each === alert ? changed : each));
    return changed;
  }

  #fireWithinQuota(scope: Scope, due: readonly Condition[]): readonly Alert[] {
    if (this.#storedBytes >= MAX_FIRING_ALERTS_BYTES.withSummaries) return [];
    const quota = this.#quotaOf(scope);
    const firing = this.state.alerts.filter((alert) => isIn(scope, alert));
    const summary = firing.find(({ condition }) => condition === undefined);
    const reported = firing.flatMap(({ condition }) => condition ?? []);
    const fired: Alert[] = [];
    for (const condition of due) {
      if (quota.fired >= ALERT_QUOTA.perPeriod || this.#storedBytes >= MAX_FIRING_ALERTS_BYTES.ofConditions)
        break;
      if (bytesOf(condition) > MAX_ALERT_BYTES || !takeFromQuota(quota, condition, reported)) continue;
      reported.push(condition);
      fired.push(this.#fire({ ...scope, condition, count: condition.count }, condition));
    }
    return [...fired, ...this.#summarize({ ...scope, count: due.length - fired.length }, summary, due[0])];
  }

  /**
   * Fires or updates the summary alert, which replaces the individual alerts beyond the alert quota. If the number of summarized
   * problems grows, the alert fires again, but at most once per quota period.
   */
  #summarize(
    content: Omit<Alert, 'id'>,
    summary: Alert | undefined,
    origin: Condition | undefined,
  ): readonly Alert[] {
    const { count } = content;
    const quota = this.#quotaOf(content);
    if (summary !== undefined && count < summary.count) this.#change(summary, { count });
    if (quota.hasSummary || count <= (summary?.count ?? 0)) return [];
    quota.hasSummary = true;
    if (summary === undefined) return [this.#fire(content, origin)];
    return [this.#repeat(summary, { count })];
  }

  #quotaOf(scope: Scope): QuotaUse {
    const known = this.state.quotas.find((quota) => isIn(scope, quota));
    if (known !== undefined) return known;
    const quota = { ...scope, sinceMs: this.runtime.now(), fired: 0, hasSummary: false };
    this.state.quotas = [...this.state.quotas, quota];
    this.#storedBytes += bytesOf(quota);
    return quota;
  }

  /**
   * Fires a new alert. Its ID is deterministic, so a leader that repeats the decision after a crash gets the same ID, but another
   * installation does not.
   */
  #fire(content: Omit<Alert, 'id'>, origin: Condition | undefined): Alert {
    const { state } = this;
    state.firedCount += 1;
    const identity = JSON.stringify([state.firedCount, content.tenantId, origin?.subject, origin?.oldestMs]);
    const hash = createHash('sha256').update(identity).digest('hex').slice(0, 16);
    const alert = { id: `${content.kind}-${hash}`, ...content, firedMs: this.runtime.now() };
    state.alerts = [...state.alerts, alert];
    this.#storedBytes += bytesOf(alert);
    return alert;
  }
}

/**
 * Counts an alert against the quota. Returns false, and counts nothing, if the alert's process or element has already had its
 * share of alerts.
 */
function takeFromQuota(
  quota: QuotaUse,
  { tenantId, subject }: Condition,
  firing: readonly Condition[],
): boolean {
  const { processDefinitionId, elementId } = subject;
  const ofProcess = firing.filter((each) => each.subject.processDefinitionId === processDefinitionId);
  if (ofProcess.length >= ALERT_QUOTA.atOnce - firing.length) return false;
  const shares = new Map([[placeKey(tenantId, processDefinitionId), ALERT_QUOTA.perPeriod - quota.fired]]);
  if (elementId !== undefined)
    shares.set(placeKey(tenantId, processDefinitionId, elementId), ALERT_QUOTA.perElement);
  const used = (quota.firedByPlace ??= {});
  if ([...shares].some(([place, share]) => (used[place] ?? 0) >= share)) return false;
  for (const place of shares.keys()) used[place] = (used[place] ?? 0) + 1;
  quota.fired += 1;
  return true;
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
