/** The allowed hosts of each tenant. An entry `TENANT=HOST` applies to that tenant, and any other entry to all. */
import { AddressGuard, type AddressOptions } from './address-guard.js';
import { GuardedNetwork } from './guarded-network.js';
import type { Endpoint } from '@grevy/runtime/outgoing/host-pattern';
import type { Proxies } from '@grevy/runtime/outgoing/proxies';

export class TenantNetworks {
  readonly #common: GuardedNetwork;
  /**
   * Each tenant's network. An address is checked only when a connection is opened, so tenants with different allowed hosts must
   * not share connections.
   */
  readonly #byTenant = new Map<string, GuardedNetwork>();

  /**
   * Creates the common network, and one for each tenant that has its own allowed hosts.
   * @throws TypeError if an entry of `allow` is not a valid host
   */
  constructor(options: AddressOptions, own: readonly Endpoint[], proxies?: Proxies) {
    const common: string[] = [];
    const byTenant = new Map<string, readonly string[]>();
    for (const entry of options.allow ?? []) {
      const [, tenantId, host = entry] = /^(.+)=(.*)$/.exec(entry) ?? [];
      if (tenantId === undefined) common.push(host);
      else byTenant.set(tenantId, [...(byTenant.get(tenantId) ?? []), host]);
    }
    const networkWith = (hosts: readonly string[]): GuardedNetwork =>
      new GuardedNetwork(new AddressGuard({ ...options, allow: [...common, ...hosts] }, own), proxies);
    this.#common = networkWith([]);
    for (const [tenantId, hosts] of byTenant) this.#byTenant.set(tenantId, networkWith(hosts));
  }

  of(tenantId: string): GuardedNetwork {
    return this.#byTenant.get(tenantId) ?? this.#common;
  }

  async close(): Promise<void> {
    await Promise.all([this.#common, ...this.#byTenant.values()].map((network) => network.close()));
  }
}
