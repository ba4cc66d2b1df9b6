/**
 * Determines which tenant owns each webhook path. The owner is first derived from the process definitions. The engine then stores
 * it, because those definitions can be deleted (ADR 160).
 */
import { createHash } from 'node:crypto';
import { GatewayError } from '@grevy/client';
import { REJECTED_REPORT_RETRY_MS } from '../../limits.js';
import type { ConnectorServices } from '../../services.js';
import type { WebhookOptions } from '../inbound-options.js';

export interface WebhookTenantsOptions extends WebhookOptions, Pick<ConnectorServices, 'rest' | 'log'> {
  readonly tenantIds: readonly string[] | undefined;
}

interface Owner {
  /** The tenant that owns the path, or null if an operator has to choose one. */
  readonly tenantId: string | null;
  /** The monotonic time of the next attempt to store the owner. It is set only if the engine has not stored it. */
  readonly retryAtMs?: number;
}

export class WebhookTenants {
  readonly #owners = new Map<string, Owner>();
  readonly #claiming = new Map<string, Promise<Owner>>();
  readonly #chosen: ReadonlyMap<string, string>;

  constructor(private readonly options: WebhookTenantsOptions) {
    this.#chosen = new Map(Object.entries(options.webhookTenants ?? {}));
  }

  /**
   * Returns the tenant that owns a path, or null if an operator has to choose one.
   * @param propose finds the owner of a path that has none yet
   */
  async ownerOf(path: string, propose: () => Promise<string | null>): Promise<string | null> {
    const known = this.#owners.get(path);
    if (known !== undefined && performance.now() < (known.retryAtMs ?? Infinity)) return known.tenantId;
    const claiming =
      this.#claiming.get(path) ??
      this.#claim(path, propose)
        .then((owner) => {
          this.#owners.set(path, owner);
          return owner;
        })
        .finally(() => this.#claiming.delete(path));
    this.#claiming.set(path, claiming);
    return (await claiming).tenantId;
  }

  /**
   * Drops the cached owner of a webhook path that no listener uses any more, if the engine has stored that owner. When the path
   * is next used, the engine is asked for the owner again, because the cluster may have been purged in the meantime.
   */
  forget(path: string): void {
    if (this.#owners.get(path)?.retryAtMs === undefined) this.#owners.delete(path);
  }

  async #claim(path: string, propose: () => Promise<string | null>): Promise<Owner> {
    const { rest, log, tenantIds } = this.options;
    const known = this.#owners.get(path);
    const tenantId = this.#chosen.get(path) ?? (known === undefined ? await propose() : known.tenantId);
    try {
      return await rest.post<Owner>('/grevy/connectors/webhook-claims', {
        // Only a hash is sent, because the path may contain a connector secret, which the server must never see.
        webhookId: createHash('sha256').update(path).digest('hex'),
        tenantId: tenantId ?? undefined,
        tenantIds,
        isMove: this.#chosen.has(path),
      });
    } catch (error) {
      if (!cannotStore(error)) throw error;
      if (known === undefined)
        log.warn(
          `The tenant of a webhook cannot be stored yet, so a restart of the connectors forgets it. ${error.message}`,
        );
      return { tenantId, retryAtMs: performance.now() + REJECTED_REPORT_RETRY_MS };
    }
  }
}

/** Whether the engine cannot store an owner, because the credentials only permit delivering events. */
function cannotStore(error: unknown): error is GatewayError {
  return error instanceof GatewayError && error.code === 'PERMISSION_DENIED';
}
