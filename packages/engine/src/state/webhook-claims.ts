/**
 * Records which tenant has claimed each webhook ID (ADR 160). A claim remains after the tenant's process definitions are deleted.
 * Only partition 1 stores claims.
 */
import { isKey, type Key, VALUE_TYPES, type WebhookClaimValue } from '@grevy/protocol';
import { entityCodec } from './entity-codec.js';
import { GroupIndex } from './table/group-index.js';
import type { TableSet } from './table/table-set.js';
import type { Table } from './table/table.js';

export class WebhookClaims {
  readonly #byWebhook = new GroupIndex<WebhookClaimValue, string>(({ webhook }) => webhook);
  readonly #table: Table<WebhookClaimValue>;

  constructor(tables: TableSet) {
    this.#table = tables.table('webhook-claims', entityCodec(VALUE_TYPES.WEBHOOK_CLAIM.value), [
      this.#byWebhook,
    ]);
  }

  of(webhook: string): readonly (WebhookClaimValue & { readonly key: Key })[] {
    return [...this.#byWebhook.keysOf(webhook)]
      .filter(isKey)
      .map((key) => ({ ...this.#table.getOrThrow(key), key }));
  }

  put(key: Key, claim: WebhookClaimValue): void {
    this.#table.put(key, claim);
  }
}
