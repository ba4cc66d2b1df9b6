/** Keeps one inbound connector listening for a group of elements, and knows why it is down. */
import { setMaxListeners } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { backoffMs } from '@grevy/protocol/backoff';
import { messageOf } from '@grevy/protocol/message-of';
import { ConnectorInputError } from '../errors.js';
import { rejectLackingProperties } from '../frame/lacking-inputs.js';
import { FIRST_LISTENER_RETRY_MS, MAX_LISTENER_RETRY_MS, SECRET_REFRESH_MS } from '../limits.js';
import { type Log, rewritingLog } from '../log.js';
import { maskingWarning } from '../secrets/secret-mask.js';
import { DEFAULT_TENANT } from '../secrets/secret-store.js';
import { referencedNames } from '../secrets/server-secrets.js';
import { UsedSecrets } from '../secrets/used-secrets.js';
import { BUILT_IN_INBOUND_CONNECTORS, type LazyInboundConnector } from './built-in-inbound-connectors.js';
import { Correlator } from './correlation.js';
import { conflictingElementOf, deduplicationIdOf, type ElementGroup } from './deduplication.js';
import { ElementProperties } from './element-properties.js';
import { describeElement } from './inbound-element.js';
import type { InboundServices, ListenerContext } from './listener-context.js';
import type { ListenerStatus } from './inbound-options.js';

export class Listener {
  /** Resolves when the connector has closed what it opened. */
  readonly ended: Promise<void>;
  readonly #retiring = new AbortController();
  readonly #secrets: UsedSecrets;
  readonly #log: Log;
  /** Ends the present attempt, or the pause after it. */
  #restarting = new AbortController();
  #group: ElementGroup;
  #problem: string | undefined;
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
    this.ended = this.#run(connector);
  }

  get status(): ListenerStatus {
    const [{ type, definition }] = this.#group;
    const { tenantId, processDefinitionId } = definition;
    const elements = this.#group.map(({ id, definition: { version } }) => ({ elementId: id, version }));
    return { type, tenantId, processDefinitionId, elements, problem: this.#problem };
  }

  /** The listener's settings are the same, but a new version may have corrected a mistake in an element, or made one. */
  serve(group: ElementGroup): void {
    const isNewVersion = group[0].definition.version !== this.#group[0].definition.version;
    this.#group = group;
    if (isNewVersion && (this.#problem !== undefined || !this.#hasValidElements())) this.#restarting.abort();
  }

  retire(): void {
    this.#retiring.abort();
    this.#restarting.abort();
  }

  #hasValidElements(): boolean {
    try {
      checkElements(this.#group, new Correlator(this.services.rest, this.#secrets));
      return true;
    } catch {
      return false;
    }
  }

  async #run(lazy: LazyInboundConnector): Promise<void> {
    for (let retries = 0; !this.#retiring.signal.aborted;) {
      const { signal } = (this.#restarting = new AbortController());
      const startedAt = performance.now();
      const problem = await this.#attempt(lazy, signal).then(
        () => 'The connector has stopped listening.',
        messageOf,
      );
      if (signal.aborted) continue;
      this.#report(problem);
      if (performance.now() - startedAt > MAX_LISTENER_RETRY_MS) retries = 0;
      const pauseMs = backoffMs(retries++, FIRST_LISTENER_RETRY_MS, MAX_LISTENER_RETRY_MS);
      await pause(pauseMs, undefined, { signal }).catch(() => undefined);
    }
  }

  async #attempt(lazy: LazyInboundConnector, restarting: AbortSignal): Promise<void> {
    const [connector] = await Promise.all([lazy.load(), this.#loadSecrets()]);
    if (restarting.aborted) return;
    this.#secrets.credentials.declare(connector.credentials);
    const attempt = new AbortController();
    restarting.addEventListener('abort', () => attempt.abort());
    const context = this.#contextOf(attempt.signal);
    // An attempt that fails at once for the same reason is not worth two more lines in the log.
    const recovery = setTimeout(() => {
      if (!this.#isReportedByConnector) this.#report(undefined);
    }, FIRST_LISTENER_RETRY_MS);
    const refresh = setInterval(() => void this.#loadSecrets(), SECRET_REFRESH_MS);
    this.#isReportedByConnector = false;
    try {
      await connector.reserve?.(context);
      if (BUILT_IN_INBOUND_CONNECTORS.includes(lazy))
        rejectLackingProperties(lazy.type, this.#group[0].properties);
      checkElements(this.#group, new Correlator(this.services.rest, this.#secrets));
      if (!attempt.signal.aborted)
        await connector.listen(context.properties.inputs(connector.inputs), context);
    } finally {
      clearTimeout(recovery);
      clearInterval(refresh);
      attempt.abort();
    }
  }

  #loadSecrets(): Promise<void> {
    const { secrets, rest } = this.services;
    const names = this.#group.flatMap(({ properties }) => Object.values(properties).flatMap(referencedNames));
    return secrets.ofServer.load(names, this.#group[0].definition.tenantId, rest);
  }

  #contextOf(signal: AbortSignal): ListenerContext {
    setMaxListeners(0, signal);
    const { services } = this;
    const secrets = this.#secrets;
    const [first] = this.#group;
    const network = services.network.scoped({ signal, secrets });
    const correlator = new Correlator(services.rest, secrets);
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
      elements: () => this.#group,
      correlate: (event) => correlator.correlate(this.#group, event),
      reportProblem: (problem) => {
        if (signal.aborted) return;
        this.#isReportedByConnector = true;
        this.#report(problem);
      },
    };
  }

  #report(problem: string | undefined): void {
    const masked = problem === undefined ? undefined : this.#secrets.mask.text(problem);
    if (masked === this.#problem) return;
    this.#problem = masked;
    if (masked === undefined) this.#log.info('It is up again.');
    else this.#log.warn(`It is down. ${masked}`);
  }
}

/** Only the newest version counts, so that a mistake in an older one cannot keep its correction down. */
function checkElements(group: ElementGroup, correlator: Correlator): void {
  const conflicting = conflictingElementOf(group);
  if (conflicting !== undefined) {
    throw new ConnectorInputError(
      `It has the same deduplicationId as '${conflicting.id}', but other properties. Make them equal, or use two ids.`,
    );
  }
  for (const element of group) {
    if (element.definition.version === group[0].definition.version) correlator.check(element);
  }
}
