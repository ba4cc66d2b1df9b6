/**
 * Runs the inbound connectors. It starts and stops their listeners to match the deployed inbound elements, with one listener for
 * each group of elements (ADR 160).
 */
import { setTimeout as pause } from 'node:timers/promises';
import { DEFAULT_DISCOVERY_INTERVAL_MS } from '../limits.js';
import type { Endpoint } from '@grevy/runtime/outgoing/host-pattern';
import type { ConnectorServices } from '../services.js';
import type { LazyInboundConnector } from './built-in-inbound-connectors.js';
import { groupElements } from './deduplication.js';
import { DeployedElements } from './deployed-elements.js';
import { Discovery } from './discovery.js';
import { type InboundElement, processOf } from './inbound-element.js';
import type { EventCount, EventOutcome, InboundOptions, ListenerStatus } from './inbound-options.js';
import type { InboundServices } from './listener-context.js';
import { Listener } from './listener.js';
import { StatusReporter } from './status-reporter.js';
import type { WebhookServer } from './webhook/webhook-server.js';

export interface InboundSetup extends InboundOptions {
  readonly connectors: readonly LazyInboundConnector[];
  /** Whether elements of other types are left to another connector process, instead of being reported as down. */
  readonly ignoresOtherTypes: boolean;
  /** The tenants whose elements are served, or undefined for all tenants. */
  readonly tenantIds: readonly string[] | undefined;
  readonly onListening: (endpoint: Endpoint) => void;
  /** Returns whether the server is a restored copy, for which no listener runs (see `restored-copy.ts`). */
  readonly isCopy?: () => Promise<boolean>;
}

export class InboundRuntime {
  readonly #services: InboundServices;
  readonly #connectors: ReadonlyMap<string, LazyInboundConnector>;
  readonly #listeners = new Map<string, Listener>();
  /** The runs of all listeners, including retired ones that are still closing. */
  readonly #running = new Set<Promise<void>>();
  readonly #eventCounts = new Map<string, EventCount>();
  readonly #reporter: StatusReporter;
  #loadingServer: Promise<WebhookServer> | undefined;
  #server: WebhookServer | undefined;
  #knowsElements = false;

  constructor(
    services: ConnectorServices,
    private readonly setup: InboundSetup,
  ) {
    this.#connectors = new Map(setup.connectors.map((each) => [each.type, loadedOnce(each)]));
    const deployed = new DeployedElements(services.rest);
    const intervalMs = setup.discoveryIntervalMs ?? DEFAULT_DISCOVERY_INTERVAL_MS;
    this.#reporter = new StatusReporter(services, {
      tenantIds: setup.tenantIds,
      checkIntervalMs: intervalMs,
      listeners: () => this.listeners,
    });
    this.#services = {
      ...services,
      deployed,
      discovery: new Discovery(services, deployed, intervalMs),
      countEvent: (element, outcome) => this.#countEvent(element, outcome),
      webhookServer: () => (this.#loadingServer ??= this.#loadServer()),
    };
  }

  get webhookUrl(): string | undefined {
    return this.#server?.url;
  }

  get listeners(): readonly ListenerStatus[] {
    // A wildcard address is not shown as the webhook URL, because callers cannot use it.
    const own = this.webhookUrl?.replace(/^http:\/\/(0\.0\.0\.0|\[::\]):.*/, '') ?? '';
    const webhookUrl = this.setup.webhookPublicUrl?.replace(/\/+$/, '') ?? own;
    return [...this.#listeners.values()].map((listener) => listener.status(webhookUrl));
  }

  get eventCounts(): readonly EventCount[] {
    return [...this.#eventCounts.values()];
  }

  get isReady(): boolean {
    const { discovery, stopped } = this.#services;
    return (
      !stopped.aborted && (this.#connectors.size > 0 ? discovery.isCurrent : this.#reporter.reachesGateway)
    );
  }

  /**
   * Starts the inbound connectors.
   * @throws TypeError if the public URL of webhooks is invalid, or the given port cannot be opened
   */
  async start(): Promise<void> {
    const { webhookPort, webhookPublicUrl } = this.setup;
    if (webhookPublicUrl !== undefined && !/^https?:\/\/[^/?#\s]+[^?#\s]*$/.test(webhookPublicUrl)) {
      throw new TypeError(
        `Expected the public URL of webhooks to be like https://hooks.example.com, but got '${webhookPublicUrl}'.`,
      );
    }
    if (webhookPort !== undefined) await (await this.#services.webhookServer()).open();
    if (this.#connectors.size > 0) void this.#services.discovery.run((elements) => this.#serve(elements));
    this.#reporter.start();
  }

  /**
   * Stops all listeners. Call it after `stopped` was aborted. Events that are on their way to the engine get `timeoutMs` to
   * arrive.
   */
  async stop(timeoutMs: number): Promise<void> {
    const reported = this.#reporter.stop();
    const closing = this.#loadingServer?.then((server) => server.close(timeoutMs));
    for (const listener of this.#listeners.values()) listener.retire();
    this.#listeners.clear();
    const ended = Promise.race([Promise.all(this.#running), pause(timeoutMs, undefined, { ref: false })]);
    await Promise.all([reported, closing, ended]);
  }

  async #loadServer(): Promise<WebhookServer> {
    const { WebhookServer } = await import('./webhook/webhook-server.js');
    const { log, rest, stopped, discovery } = this.#services;
    const isComplete = (): boolean => this.#knowsElements && !stopped.aborted;
    const listenersStarted = (): Promise<unknown> => this.#listenersStarted();
    return (this.#server = new WebhookServer({
      ...this.setup,
      log,
      rest,
      discovery,
      isComplete,
      listenersStarted,
    }));
  }

  async #serve(active: readonly InboundElement[]): Promise<void> {
    const served = active.filter((element) => this.#isServed(element));
    const elements = served.length > 0 && (await this.setup.isCopy?.()) === true ? [] : served;
    await this.#loadConnectorsOf(elements);
    if (!this.#services.stopped.aborted) await this.#update(elements);
  }

  #isServed({ type, definition }: InboundElement): boolean {
    const { ignoresOtherTypes, tenantIds } = this.setup;
    return (
      (!ignoresOtherTypes || this.#connectors.has(type)) && tenantIds?.includes(definition.tenantId) !== false
    );
  }

  /**
   * Loads the code of these elements' connectors in advance. A newly deployed webhook can then take over its URL path without
   * delay, before the next request is read.
   */
  async #loadConnectorsOf(elements: readonly InboundElement[]): Promise<void> {
    const types = new Set(elements.map(({ type }) => type));
    // Failures are ignored here, because the listeners report a connector that cannot be loaded.
    await Promise.allSettled([...types].map((type) => this.#connectorOf(type).load()));
  }

  async #update(elements: readonly InboundElement[]): Promise<void> {
    const groups = groupElements(elements);
    for (const [key, listener] of this.#listeners) {
      if (groups.has(key)) continue;
      listener.retire();
      this.#listeners.delete(key);
    }
    for (const [key, group] of groups) {
      const existing = this.#listeners.get(key);
      existing?.serve(group);
      if (existing !== undefined) continue;
      const listener = new Listener(group, this.#connectorOf(group[0].type), this.#services);
      this.#listeners.set(key, listener);
      this.#running.add(listener.ended);
      void listener.ended.then(() => this.#running.delete(listener.ended));
    }
    const processes = new Set(elements.map(({ definition }) => processOf(definition)));
    for (const [key, count] of this.#eventCounts)
      if (!processes.has(processOf(count))) this.#eventCounts.delete(key);
    this.#knowsElements = true;
    await this.#listenersStarted();
    this.#server?.routes.reviewAll();
  }

  #listenersStarted(): Promise<unknown> {
    return Promise.all([...this.#listeners.values()].map(({ started }) => started));
  }

  #countEvent(
    { type, definition: { tenantId, processDefinitionId } }: InboundElement,
    outcome: EventOutcome,
  ): void {
    const key = JSON.stringify([type, tenantId, processDefinitionId, outcome]);
    const count = (this.#eventCounts.get(key)?.count ?? 0) + 1;
    this.#eventCounts.set(key, { type, tenantId, processDefinitionId, outcome, count });
  }

  #connectorOf(type: string): LazyInboundConnector {
    return this.#connectors.get(type) ?? unknownConnector(type, [...this.#connectors.keys()]);
  }
}

function loadedOnce(connector: LazyInboundConnector): LazyInboundConnector {
  let loading: ReturnType<LazyInboundConnector['load']> | undefined;
  return { ...connector, load: () => (loading ??= connector.load()) };
}

function unknownConnector(type: string, known: readonly string[]): LazyInboundConnector {
  const problem = `No inbound connector has the type '${type}'. There are: ${known.join(', ')}.`;
  return { type, load: () => Promise.reject(new Error(problem)) };
}
