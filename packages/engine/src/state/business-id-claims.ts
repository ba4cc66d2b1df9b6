/**
 * Stores the claims on unique business ids (ADR 106). It has the claims that this partition has made, and the claims that wait
 * for a business id which this partition manages.
 */
import { type BusinessIdClaimValue, type Key, VALUE_TYPES } from '@grevy/protocol';
import { type Infer, object } from '@grevy/protocol/schema';
import { type BusinessIdEntry, businessIdText } from './business-ids.js';
import { entityCodec } from './entity-codec.js';
import { GroupHeadsIndex } from './table/group-heads-index.js';
import { GroupIndex } from './table/group-index.js';
import type { TableSet } from './table/table-set.js';
import type { Table } from './table/table.js';

const CLAIM_STATES = ['REQUESTED', 'DENIED', 'GRANTED'] as const;

const ownClaim = object((field) => ({
  state: field.enumeration(CLAIM_STATES),
  value: field.object(VALUE_TYPES.BUSINESS_ID_CLAIM.value),
}));
export type OwnClaim = Infer<typeof ownClaim>;

const waitingClaim = object((field) => ({
  /** A key that this partition generated when the claim arrived. It orders the claims by arrival. */
  key: field.key(),
  value: field.object(VALUE_TYPES.BUSINESS_ID_CLAIM.value),
}));
export type WaitingClaim = Infer<typeof waitingClaim>;

const REQUESTED = 1;

export class BusinessIdClaims {
  /** The claims on business ids that this partition has made, by process instance key. */
  readonly own: Table<OwnClaim>;
  readonly waiting: Table<WaitingClaim>;
  readonly #requested = new GroupIndex<OwnClaim, number>(({ state }) =>
    state === 'REQUESTED' ? REQUESTED : undefined,
  );
  readonly #byCorrelationKey = new GroupIndex<OwnClaim, string>(
    ({ value }) => value.message?.value.correlationKey,
  );
  readonly #byMessage = new GroupIndex<OwnClaim, number>(({ state, value }) =>
    state === 'GRANTED' ? undefined : value.messageKey,
  );
  readonly #waitingByInstance = new GroupIndex<WaitingClaim, number>(({ value }) => value.processInstanceKey);
  readonly #waitingById = new GroupHeadsIndex<WaitingClaim>(({ value }) => ({
    group: businessIdText(value),
    subgroup: '',
    order: value.publishedMs,
  }));

  constructor(tables: TableSet) {
    this.own = tables.table(
      'business-id-claims',
      entityCodec(ownClaim, ({ value }) => value.message?.value.variables.length ?? 0),
      [this.#requested, this.#byCorrelationKey, this.#byMessage],
    );
    this.waiting = tables.table('waiting-business-id-claims', entityCodec(waitingClaim), [
      this.#waitingByInstance,
      this.#waitingById,
    ]);
  }

  /** Yields this partition's claims that have no reply yet. The table may change during the iteration. */
  *requested(): Generator<BusinessIdClaimValue, void, undefined> {
    for (const key of this.#requested.keysOf(REQUESTED)) yield this.own.getOrThrow(key).value;
  }

  /**
   * Returns the pending business id claims that lock a correlation key. A start message must claim its business id before it
   * starts an instance. Its correlation key is already locked during that wait, as it will be while the instance runs.
   */
  locking(correlationKey: string): readonly BusinessIdClaimValue[] {
    if (this.own.size === 0 || correlationKey === '') return [];
    return [...this.#byCorrelationKey.keysOf(correlationKey)].map((key) => this.own.getOrThrow(key).value);
  }

  /** The claims of a message that have not been granted, at most one for each process. */
  ofMessage(messageKey: number): readonly OwnClaim[] {
    return this.own.size === 0
      ? []
      : [...this.#byMessage.keysOf(messageKey)].map((key) => this.own.getOrThrow(key));
  }

  /** Among the claims that wait for a business id to become free, returns the oldest one whose message has not expired. */
  firstWaitingFor(id: BusinessIdEntry, now: number): WaitingClaim | undefined {
    for (const key of this.#waitingById.keysOf(businessIdText(id), '')) {
      const claim = this.waiting.getOrThrow(key);
      if (claim.value.deadline > now) return claim;
    }
    return undefined;
  }

  stopWaiting(processInstanceKey: Key): void {
    for (const key of this.#waitingByInstance.keysOf(processInstanceKey)) this.waiting.delete(key);
  }
}
