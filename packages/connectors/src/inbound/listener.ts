/** Keeps one inbound connector listening for a group of elements, and knows why it is down. */
import { setMaxListeners } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import type { JsonValue } from '@grevy/client';
import { backoffMs } from '@grevy/protocol/backoff';
import { errorMessageOf } from '@grevy/protocol/error-text';
import { ConnectorInputError } from '../errors.js';
import type { Correlation } from '../inbound-connector.js';
import { FIRST_LISTENER_RETRY_MS, MAX_LISTENER_RETRY_MS, SECRET_REFRESH_MS } from '../limits.js';
import { type Log, rewritingLog } from '../log.js';
import { maskingWarning } from '../secrets/secret-mask.js';
import { DEFAULT_TENANT } from '../secrets/secret-store.js';
import { referencedNames } from '../secrets/server-secrets.js';
import { UsedSecrets } from '../secrets/used-secrets.js';
import type { LazyInboundConnector } from './built-in-inbound-connectors.js';
import { deliver } from './correlation.js';
import { conflictingElementOf, deduplicationIdOf, type ElementGroup } from './deduplication.js';
import { usesDraft } from './draft-documents.js';
import { ElementProperties } from './element-properties.js';
import { EventHistory, reasonOf } from './event-history.js';
import { type EventOptions, EventReader } from './event-reader.js';
import { addressOf } from './event-sources.js';
import { describeElement, type InboundElement } from './inbound-element.js';
import type { ListenerStatus } from './inbound-options.js';
import type { InboundServices, ListenerContext, ListeningConnector } from './listener-context.js';

export class Listener {
  /** Resolves when the connector has closed what it opened. */
  readonly ended: Promise<void>;
  /**
   * Resolves when the listener has started, or its first attempt has failed. A listener that shares an event source with others
   * counts as started once it is registered for that source's events.
   */
  readonly started: Promise<void>;
  readonly #retiring = new AbortController();
  readonly #secrets: UsedSecrets;
  readonly #reader: EventReader;
  readonly #history: EventHistory;
  readonly #log: Log;
  /** Ends the present attempt, or the pause after it. */
  #restarting = new AbortController();
  #onStarted: () => void = () => undefined;
  #group: ElementGroup;
  #problem: string | undefined;
  /** Why the newest version is not served, while older ones are. */
  #problemOfNewest: string | undefined;
  /**
   * The last error from handling an incoming event. Its message may quote the event's data. If the connector repeats that message
   * in a problem report, the listener recognizes it and removes it.
   */
  #lastEventError: unknown;
  #isReportedByConnector = false;

  constructor(
    group: ElementGroup,
    connector: LazyInboundConnector,
    private readonly services: InboundServices,
  ) {
    this.#group = group;
    const { tenantId } = group[0].definition;
    const tenant = tenantId === DEFAULT_TENANT ? '' : `, tenant '${tenantId}'`;
    this.#log = rewritingLog(services.log, (line) =>
      this.#secrets.mask.text(`Inbound ${describeElement(this.#group[0])}${tenant}: ${line}`),
    );
    this.#secrets = new UsedSecrets(services.secrets, tenantId, maskingWarning(this.#log, 'an event'));
    this.#reader = new EventReader(this.#secrets, connector.isBuiltIn === true);
    this.#history = new EventHistory((outcome) => services.countEvent(this.#group[0], outcome));
    this.started = new Promise((resolve) => (this.#onStarted = resolve));
    this.ended = this.#run(connector);
  }

  status(webhookUrl: string): ListenerStatus {
    const [first] = this.#group;
    const { tenantId, processDefinitionId } = first.definition;
    return {
      type: first.type,
      tenantId,
      processDefinitionId,
      elements: this.#group.map(({ id, definition: { version } }) => ({ elementId: id, version })),
      address: addressOf(first, webhookUrl),
      problem: this.#problem ?? this.#problemOfNewest,
      eventProblem: this.#history.problem,
      events: this.#history.events,
    };
  }

  /**
   * Updates the BPMN elements that this listener serves. A new process version restarts the listener in two cases: the listener
   * is down, which the new version may fix, or the new version has a configuration mistake.
   */
  serve(group: ElementGroup): void {
    const isNewVersion = group[0].definition.version !== this.#group[0].definition.version;
    this.#group = group;
    if (!isNewVersion) return;
    const isDown = (this.#problem ?? this.#problemOfNewest) !== undefined;
    if (isDown || this.#mistakeOfNewest() !== undefined) this.#restarting.abort();
  }

  retire(): void {
    this.#retiring.abort();
    this.#restarting.abort();
  }

  async #run(lazy: LazyInboundConnector): Promise<void> {
    let recoveryMs = FIRST_LISTENER_RETRY_MS;
    for (let retries = 0; !this.#retiring.signal.aborted;) {
      const { signal } = (this.#restarting = new AbortController());
      const startedAt = performance.now();
      const problem = await this.#attempt(lazy, signal, recoveryMs).then(
        () => 'The connector has stopped listening.',
        errorMessageOf,
      );
      this.#onStarted();
      if (signal.aborted) continue;
      this.#report(problem);
      const lastedMs = performance.now() - startedAt;
      if (lastedMs > MAX_LISTENER_RETRY_MS) retries = 0;
      // The next attempt must run twice as long as this failed one before the listener counts as recovered. A queue consumer may
      // need a while to get back to the message that made it fail.
      recoveryMs = Math.max(FIRST_LISTENER_RETRY_MS, retries === 0 ? 0 : 2 * lastedMs);
      const pauseMs = backoffMs(retries++, FIRST_LISTENER_RETRY_MS, MAX_LISTENER_RETRY_MS);
      await pause(pauseMs, undefined, { signal }).catch(() => undefined);
    }
  }

  async #attempt(lazy: LazyInboundConnector, restarting: AbortSignal, recoveryMs: number): Promise<void> {
    const [connector] = await Promise.all([lazy.load(), this.#loadSecrets()]);
    if (restarting.aborted) return;
    this.#secrets.credentials.declare(connector.credentials);
    const attempt = new AbortController();
    restarting.addEventListener('abort', () => attempt.abort());
    // The listener is reported as recovered only after it has run for a while. Otherwise each retry that fails again at once
    // would log a recovery and then the same error.
    const recovery = setTimeout(() => {
      if (!this.#isReportedByConnector) this.#report(undefined);
    }, recoveryMs);
    const refresh = setInterval(() => void this.#loadSecrets(), SECRET_REFRESH_MS);
    this.#isReportedByConnector = false;
    try {
      const usable = this.#group.find((element) => this.#mistakeOf(element, connector) === undefined);
      const context = this.#contextOf(usable ?? this.#group[0], attempt.signal);
      if (connector.reserve === undefined) this.#onStarted();
      await connector.reserve?.(context);
      this.#checkNewest(connector, usable);
      if (!attempt.signal.aborted)
        await connector.listen(context.properties.inputs(connector.inputs), context);
    } finally {
      clearTimeout(recovery);
      clearInterval(refresh);
      attempt.abort();
    }
  }

  /**
   * Checks the connector settings of the newest process version. If they have a mistake but an older version is usable, the
   * mistake is only logged, so that the older version keeps getting events.
   * @throws ConnectorInputError if there is a mistake and no older version is usable, or if two elements have conflicting
   * settings
   */
  #checkNewest(connector: ListeningConnector, usable: InboundElement | undefined): void {
    const [newest] = this.#group;
    const conflicting = conflictingElementOf(this.#group);
    const mistake = this.#mistakeOfNewest() ?? this.#mistakeOf(newest, connector);
    const servesOlder = usable !== undefined && usable.definition.version < newest.definition.version;
    this.#problemOfNewest = undefined;
    if (mistake === undefined) return;
    if (!servesOlder || conflicting !== undefined) throw new ConnectorInputError(mistake);
    this.#problemOfNewest = this.#secrets.mask.text(`${mistake} Only older versions are served.`);
    this.#log.warn(`It is down. ${this.#problemOfNewest}`);
  }

  #mistakeOfNewest(): string | undefined {
    const conflicting = conflictingElementOf(this.#group);
    if (conflicting !== undefined)
      return `It has the same deduplicationId as '${conflicting.id}', but other properties. Make them equal, or use two ids.`;
    const { version } = this.#group[0].definition;
    return this.#group
      .filter(({ definition }) => definition.version === version)
      .flatMap((element) => this.#reader.problemOf(element)?.message ?? [])[0];
  }

  #mistakeOf(element: InboundElement, { inputs }: ListeningConnector): string | undefined {
    const problem = this.#reader.problemOf(element);
    if (problem !== undefined) return problem.message;
    try {
      new ElementProperties(element.properties, this.#secrets).inputs(inputs);
      return undefined;
    } catch (error) {
      return errorMessageOf(error);
    }
  }

  #loadSecrets(): Promise<void> {
    const { secrets, rest } = this.services;
    const names = this.#group.flatMap(({ properties }) => Object.values(properties).flatMap(referencedNames));
    return secrets.ofServer.load(names, this.#group[0].definition.tenantId, rest);
  }

  /**
   * Builds the context that the connector gets for one attempt to listen.
   * @param first the element that gives the listener its settings
   */
  #contextOf(first: InboundElement, signal: AbortSignal): ListenerContext {
    setMaxListeners(0, signal);
    const { services } = this;
    const secrets = this.#secrets;
    const network = services.networks.of(first.definition.tenantId).scoped({ signal, secrets });
    return {
      tenantId: first.definition.tenantId,
      processDefinitionId: first.definition.processDefinitionId,
      elementId: first.id,
      deduplicationId: deduplicationIdOf(first),
      signal,
      retired: this.#retiring.signal,
      network,
      documents: services.documents({ network, mask: secrets.resultMask }),
      mask: secrets.mask,
      onMasked: secrets.onMasked,
      log: this.#log,
      services,
      properties: new ElementProperties(first.properties, secrets),
      reader: this.#reader,
      history: this.#history,
      elements: () => this.#group,
      correlate: (event) => this.#correlate(event, {}),
      correlateWith: (event, options) => this.#correlate(event, options),
      reportProblem: (problem) => {
        if (signal.aborted) return;
        this.#isReportedByConnector = true;
        this.#onStarted();
        this.#report(problem);
      },
    };
  }

  async #correlate(event: JsonValue, options: EventOptions): Promise<Correlation> {
    const { rest, discovery } = this.services;
    try {
      const delivery = await discovery.withLatestVersions(async (latestKeyOf) => {
        const group = this.#group;
        // The engine rejects the event unless `latestDefinitionKey` is the latest version of the process. A listener that is
        // being replaced passes its own version, so its events are rejected once a newer version exists. The source then delivers
        // them again, to the new listener.
        const latestDefinitionKey = this.#retiring.signal.aborted
          ? group[0].definition.processDefinitionKey
          : latestKeyOf(group[0].definition);
        let verdicts = this.#reader.read(group, event, options);
        if (options.storeDocuments !== undefined && verdicts.some(usesDraft))
          verdicts = this.#reader.read(group, await options.storeDocuments(), options);
        return deliver(rest, verdicts, { latestDefinitionKey, hasSender: false });
      }, this.#retiring.signal);
      this.#history.delivered(delivery);
      return delivery.correlation;
    } catch (error) {
      this.#lastEventError = error;
      this.#history.failed(error);
      throw error;
    }
  }

  #report(problem: string | undefined): void {
    const error = this.#lastEventError;
    const withoutEvent =
      error === undefined ? problem : problem?.replace(errorMessageOf(error), () => reasonOf(error));
    const shown = withoutEvent === undefined ? undefined : this.#secrets.mask.text(withoutEvent);
    if (shown === this.#problem) return;
    this.#problem = shown;
    if (problem === undefined) this.#log.info('It is up again.');
    else this.#log.warn(`It is down. ${problem}`);
  }
}
