/** The addresses of the brokers during a rotation of the cluster secret, and the password that each of them accepts. */
import { ROTATION_ROUNDS_UNTIL_REDIAL } from '../limits.js';
import type { ProbedServer } from './probe-route.js';
import type { DialledRoute } from './route-passwords.js';

interface BrokerRoute extends ProbedServer, DialledRoute {
  /** The number of probe rounds in which the server responded, but had no route connection to this process's server. */
  readonly unconnectedRounds: number;
}

export class BrokerRoutes {
  readonly #routes = new Map<string, BrokerRoute>();

  constructor(
    private readonly contactPoints: readonly string[],
    private readonly probe: (address: string) => Promise<ProbedServer | undefined>,
  ) {}

  isAcceptedByAny(password: string): boolean {
    return [...this.#routes.values()].some((route) => route.password === password);
  }

  /** Returns the addresses of a NATS server for which the known password is not the given one. */
  outdatedAddresses(serverId: string, password: string): readonly string[] {
    return [...this.#routes]
      .filter(([, route]) => route.serverId === serverId && route.password !== password)
      .map(([address]) => address);
  }

  /**
   * Probes every address whose server is not connected.
   * @param announced the addresses that other processes know
   * @param connected the IDs of the connected servers, including this process's own server
   */
  async refresh(announced: readonly string[], connected: ReadonlySet<string>): Promise<void> {
    const addresses = new Set([...this.contactPoints, ...this.#routes.keys(), ...announced]);
    const refreshOne = async (address: string): Promise<void> => {
      const known = this.#routes.get(address);
      if (known !== undefined && connected.has(known.serverId)) {
        this.#routes.set(address, { ...known, unconnectedRounds: 0 });
        return;
      }
      const route = await this.update(address);
      if (route === undefined) return;
      // A route that stays unconnected is dialled again, because dialling with an outdated password can leave a route half open,
      // which the server does not repair.
      const isStuck = route.unconnectedRounds >= ROTATION_ROUNDS_UNTIL_REDIAL;
      const unconnectedRounds = isStuck ? 0 : route.unconnectedRounds + 1;
      this.#routes.set(address, { ...route, unconnectedRounds, redials: route.redials + Number(isStuck) });
    };
    await Promise.all([...addresses].map(refreshOne));
  }

  /**
   * Probes one address.
   * @returns undefined if the probe fails, in which case the known route is kept
   */
  async update(address: string): Promise<BrokerRoute | undefined> {
    const probed = await this.probe(address);
    if (probed === undefined) return undefined;
    const route = { redials: 0, unconnectedRounds: 0, ...this.#routes.get(address), ...probed };
    this.#routes.set(address, route);
    return route;
  }

  /**
   * Returns the routes to dial: every contact point, and one address of each other broker. A second route to a server would
   * compete with the first.
   */
  dialled(ownServerId: string | undefined): ReadonlyMap<string, DialledRoute> {
    const listed = new Set(this.contactPoints.map((address) => this.#routes.get(address)?.serverId));
    const dialled = new Map<string, DialledRoute>();
    for (const [address, { serverId, password, redials }] of this.#routes) {
      if (serverId === ownServerId) continue;
      if (listed.has(serverId) && !this.contactPoints.includes(address)) continue;
      listed.add(serverId);
      dialled.set(address, { password, redials });
    }
    return dialled;
  }
}
