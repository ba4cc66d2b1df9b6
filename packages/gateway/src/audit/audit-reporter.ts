/**
 * Writes audit entries for actions that leave no command of their own on the log: refused changes, changes of documents, revealed
 * secrets, sign-ins and exports (ADR 127). If no partition accepts an entry, as during an outage, the entry goes to the
 * server's log instead.
 */
import {
  type AuditEntryValue,
  FULL_ACCESS,
  keyFromText,
  NO_KEY,
  omittedEntriesDescription,
  partitionOfKey,
  type Runtime,
  type Sender,
  VALUE_TYPES,
} from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { BoundedMap, withTimeout } from '@grevy/runtime';
import type { Caller } from '../caller.js';
import {
  AUDIT_WAIT_MS,
  FAILED_SIGN_IN_TIMES,
  MAX_CACHED_SECRETS,
  REVEAL_AUDIT_INTERVAL_MS,
} from '../limits.js';
import type { Logger } from '../logger.js';
import type { GatewayObserver } from '../observer.js';
import type { CommandSender } from '../routing/command-sender.js';
import type { Partitions } from '../routing/partitions.js';
import { FIRST_PARTITION } from '../routing/round-robin.js';
import { type AuditedChange, entryOf } from './audited-change.js';
import { type BudgetTimes, type OmittedRefusals, RefusalBudget } from './refusal-budget.js';

/** The caller that an audit entry names. `gone` is left out, because the entry is written even if the caller has disconnected. */
export type Actor = Pick<Caller, 'access' | 'answered'>;

export interface AuditReporterOptions {
  readonly commands: CommandSender;
  readonly partitions: Partitions;
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly observer: GatewayObserver | undefined;
}

/**
 * The kinds of rate-limited audit entries. Each kind has its own budget, so that a flood of one kind cannot hide another kind.
 */
const LIMITED_KINDS = ['refused changes', 'sign-ins', 'failed sign-ins'] as const;
type LimitedKind = (typeof LIMITED_KINDS)[number];

const SIGN_IN = { entityType: 'USER', operationType: 'EVALUATE', kind: 'Sign-in' } as const;

/** Writes audit entries. Its methods never reject: they resolve when the entry is on the log, or after `AUDIT_WAIT_MS`. */
export class AuditReporter {
  readonly #budgets: Readonly<Record<LimitedKind, RefusalBudget>>;
  /** When a reading of a secret was last audited, for each pair of caller and secret. */
  readonly #revealedMs = new BoundedMap<string, number>(MAX_CACHED_SECRETS);

  constructor(private readonly options: AuditReporterOptions) {
    const budgetOf = (kind: LimitedKind, times?: BudgetTimes): RefusalBudget =>
      new RefusalBudget(options.runtime, (omitted) => void this.#reportOmitted(kind, omitted), times);
    this.#budgets = {
      'refused changes': budgetOf('refused changes'),
      'sign-ins': budgetOf('sign-ins'),
      'failed sign-ins': budgetOf('failed sign-ins', FAILED_SIGN_IN_TIMES),
    };
  }

  changed(change: AuditedChange, actor: Actor): Promise<void> {
    return this.#report(entryOf(change, actor.access, undefined), actor);
  }

  /**
   * Audits that a caller was given the value of a secret, at most once per `REVEAL_AUDIT_INTERVAL_MS` for each caller and secret.
   */
  async revealed(change: AuditedChange, actor: Actor): Promise<void> {
    const id = JSON.stringify([actor.access.sender, change.tenantId, change.entityKey]);
    const nowMs = this.options.runtime.monotonicMs();
    if (nowMs - (this.#revealedMs.get(id) ?? -Infinity) < REVEAL_AUDIT_INTERVAL_MS) return;
    this.#revealedMs.set(id, nowMs);
    await this.changed(change, actor);
  }

  async refused(change: AuditedChange, reason: string, actor: Actor): Promise<void> {
    const entry = entryOf(change, actor.access, reason);
    const isAdmitted = this.#budgets['refused changes'].admits(actor.access.sender, entry);
    this.options.observer?.changeRefused(isAdmitted);
    if (isAdmitted) await this.#report(entry, actor);
  }

  async signedIn(sender: Sender | undefined, address: string): Promise<void> {
    const access = { ...FULL_ACCESS, sender };
    const entry = entryOf(
      { ...SIGN_IN, entityKey: sender?.name, note: `from ${address}` },
      access,
      undefined,
    );
    if (this.#budgets['sign-ins'].admits(sender, entry)) await this.#report(entry, { access });
  }

  /**
   * Audits a failed sign-in, without waiting for the entry to be written. Existing users have their own rate limits for such
   * entries, so waiting would let the response time reveal which usernames exist.
   * @param username undefined unless the user exists, because people sometimes type their password into the name field
   */
  signInFailed(username: string | undefined, reason: string, address: string): void {
    const entry = entryOf({ ...SIGN_IN, entityKey: username, note: `from ${address}` }, FULL_ACCESS, reason);
    if (this.#budgets['failed sign-ins'].admits(undefined, entry))
      void this.#report(entry, { access: FULL_ACCESS });
  }

  async close(): Promise<void> {
    await Promise.all(
      LIMITED_KINDS.map((kind) => this.#reportOmitted(kind, this.#budgets[kind].takeOmitted())),
    );
  }

  async #reportOmitted(kind: LimitedKind, omitted: readonly OmittedRefusals[]): Promise<void> {
    const reports = omitted.map(({ sender, count }) => {
      const entry = VALUE_TYPES.AUDIT_ENTRY.value.create({
        entityType: 'USER',
        operationType: 'UNKNOWN',
        entityKey: sender?.name ?? '',
        description: omittedEntriesDescription(count, kind),
        isRefused: kind !== 'sign-ins',
      });
      return this.#report(entry, { access: { ...FULL_ACCESS, sender } });
    });
    await Promise.all(reports);
  }

  #report(entry: AuditEntryValue, actor: Actor): Promise<void> {
    return withTimeout(this.#write(entry, actor), this.options.runtime, AUDIT_WAIT_MS);
  }

  async #write(value: AuditEntryValue, actor: Actor): Promise<void> {
    const { access } = actor;
    const caller: Caller = { access, gone: false, answered: (...place) => actor.answered?.(...place) };
    const command = { valueType: 'AUDIT_ENTRY', intent: 'RECORD', key: NO_KEY, value } as const;
    try {
      await this.options.commands.sendTo(this.#partitionOf(value), command, caller);
    } catch (error) {
      const cause = messageOf(error);
      this.options.logger.warn(
        { actor: access.sender?.name, ...value, cause },
        value.isRefused
          ? 'A refused change could not be written to the audit log'
          : 'A change could not be written to the audit log',
      );
    }
  }

  /**
   * Returns the partition that writes an audit entry. An entry about an entity with a key goes to that key's partition, because
   * only that partition knows the entity's process instance.
   */
  #partitionOf({ entityKey }: AuditEntryValue): number {
    const key = keyFromText(entityKey);
    const owner = key === undefined ? FIRST_PARTITION : partitionOfKey(key);
    return this.options.partitions.current()?.ids.includes(owner) === true ? owner : FIRST_PARTITION;
  }
}
