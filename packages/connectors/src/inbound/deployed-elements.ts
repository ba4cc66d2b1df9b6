/** Queries the gateway for the active inbound elements (spec 34 §4.1). */
import { GatewayError } from '@grevy/client';
import { DeployedModel } from '../gateway/deployed-model.js';
import type { RestGateway } from '../gateway/rest-gateway.js';
import { OLDER_VERSIONS_ROUNDS } from '../limits.js';
import {
  type InboundElement,
  inboundElementsOf,
  type ProcessDefinition,
  processOf,
  TYPE_PROPERTY,
} from './inbound-element.js';

type Elements = readonly InboundElement[];

export interface ActiveElements {
  readonly elements: Elements;
  /** The latest version of each process, keyed by the result of `processOf`. */
  readonly latest: ReadonlyMap<string, ProcessDefinition>;
}

export interface Seniority {
  /** The key of the process version that introduced the inbound element. All later versions have the element too. */
  readonly key: bigint;
  /**
   * Whether `key` is certain. It is false if the preceding version was deleted, because that version may have had the element
   * too.
   */
  readonly isExact: boolean;
}

interface VersionStatistics {
  readonly processDefinitionKey: string;
  readonly activeInstancesWithIncidentCount: number;
  readonly activeInstancesWithoutIncidentCount: number;
}

const DEFINITIONS = '/process-definitions/search';

export class DeployedElements {
  /** The inbound elements of each active definition, by its key. A definition never changes, so its model is read only once. */
  #known = new Map<string, Elements>();
  /** The versions of each process that have running instances, keyed by the definition key of the process's latest version. */
  #running = new Map<string, readonly string[]>();
  #rounds = 0;

  constructor(private readonly rest: RestGateway) {}

  /**
   * Returns the inbound elements of the latest versions, and the catch events of older versions whose instances wait or may yet
   * wait for messages.
   * @throws GatewayError
   */
  async active(): Promise<ActiveElements> {
    // Empty the caches now, and refill them only if this call succeeds. A failure may mean that the server was restarted without
    // its data. It would then reuse the cached definition keys for other models.
    const known = this.#known;
    const knownRunning = this.#rounds++ % OLDER_VERSIONS_ROUNDS === 0 ? undefined : this.#running;
    this.#known = new Map();
    this.#running = new Map();
    const current = new Map<string, Elements>();
    const latest = new Map<string, ProcessDefinition>();
    const active: InboundElement[] = [];
    const addOlder = async (key: string): Promise<void> => {
      const elements = current.has(key) ? undefined : (known.get(key) ?? (await this.#readByKey(key)));
      if (elements === undefined) return;
      current.set(key, elements);
      active.push(...elements.filter(({ kind }) => kind === 'catch'));
    };

    const found = this.rest.search<ProcessDefinition>(DEFINITIONS, { filter: { isLatestVersion: true } });
    for await (const definition of found) {
      const key = definition.processDefinitionKey;
      const elements = known.get(key) ?? (await this.#read(definition));
      if (elements === undefined) continue;
      current.set(key, elements);
      latest.set(processOf(definition), definition);
      active.push(...elements);
    }
    const waiting = this.rest.search<Pick<ProcessDefinition, 'processDefinitionKey'>>(
      '/process-definitions/statistics/message-subscriptions',
      {},
    );
    for await (const { processDefinitionKey } of waiting) await addOlder(processDefinitionKey);

    const running = new Map<string, readonly string[]>();
    const catching = active.filter(({ kind }) => kind === 'catch');
    for (const process of new Set(catching.map(({ definition }) => processOf(definition)))) {
      const definition = latest.get(process);
      if (definition === undefined || definition.version === 1) continue;
      const key = definition.processDefinitionKey;
      const keys = knownRunning?.get(key) ?? (await this.#runningVersionsOf(definition));
      running.set(key, keys);
      for (const each of keys) await addOlder(each);
    }
    this.#known = current;
    this.#running = running;
    return { elements: active, latest };
  }

  async #runningVersionsOf({ processDefinitionId, tenantId }: ProcessDefinition): Promise<readonly string[]> {
    const keys = [];
    const versions = this.rest.search<VersionStatistics>(
      '/process-definitions/statistics/process-instances-by-version',
      { filter: { processDefinitionId, tenantId } },
    );
    for await (const each of versions) {
      if (each.activeInstancesWithIncidentCount + each.activeInstancesWithoutIncidentCount > 0)
        keys.push(each.processDefinitionKey);
    }
    return keys;
  }

  /**
   * Finds the process version since which every version, up to the given one, has had an inbound element that satisfies
   * `matches`.
   */
  async seniorityOf(
    { processDefinitionId, tenantId, version, processDefinitionKey }: ProcessDefinition,
    matches: (element: InboundElement) => boolean,
  ): Promise<Seniority> {
    let first = { processDefinitionKey, version };
    let lastWithout = 0;
    const versions = this.rest.search<ProcessDefinition>(DEFINITIONS, {
      filter: { processDefinitionId, tenantId, state: 'ACTIVE' },
      sort: [{ field: 'version', order: 'DESC' }],
    });
    for await (const earlier of versions) {
      if (earlier.version >= version) continue;
      if ((await this.#read(earlier))?.some(matches) !== true) {
        lastWithout = earlier.version;
        break;
      }
      first = earlier;
    }
    return { key: BigInt(first.processDefinitionKey), isExact: first.version === lastWithout + 1 };
  }

  async #readByKey(processDefinitionKey: string): Promise<Elements | undefined> {
    const found = this.rest.search<ProcessDefinition>(DEFINITIONS, { filter: { processDefinitionKey } });
    for await (const definition of found) return this.#read(definition);
    return undefined;
  }

  /**
   * Reads the inbound connector elements of a process definition. A model that mentions no inbound connector is not parsed.
   * @returns undefined if the gateway does not have the model
   */
  async #read(definition: ProcessDefinition): Promise<Elements | undefined> {
    const path = `/process-definitions/${definition.processDefinitionKey}/xml`;
    try {
      const { body } = await this.rest.send({ method: 'GET', path });
      return body.includes(TYPE_PROPERTY)
        ? inboundElementsOf(new DeployedModel(body.toString()), definition)
        : [];
    } catch (error) {
      if (error instanceof GatewayError && error.code === 'NOT_FOUND') return undefined;
      throw error;
    }
  }
}
