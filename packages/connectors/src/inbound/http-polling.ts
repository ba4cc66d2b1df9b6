/** HTTP polling: each instance that waits at the element repeats a request, whose responses are events (spec 34 §4.4). */
import { setTimeout as pause } from 'node:timers/promises';
import { GatewayError, type JsonObject } from '@grevy/client';
import { mayHaveHiddenPart } from '@grevy/protocol/masked-placeholder';
import { messageOf } from '@grevy/protocol/message-of';
import { CREDENTIAL_INPUT, credentialReferenceOf } from '@grevy/protocol/stored-credentials';
import { confineCredential } from '../credentials/credential-origin.js';
import type { CredentialVariable } from '../credentials/credential-source.js';
import { readCredential, unusableCredential, urlWith } from '../credentials/stored-credential.js';
import { writtenTextsOf } from '../credentials/written-texts.js';
import { ConnectorError, ConnectorInputError } from '../errors.js';
import { hasMasks, markMasked } from '../frame/masked-values.js';
import type { RestGateway } from '../gateway/rest-gateway.js';
import { ACTIVATION_CONDITION_NOT_MET } from '../inbound-connector.js';
import { type Input, input } from '../input.js';
import { parseJson } from '../json.js';
import { DEFAULT_POLLING_INTERVAL_MS, LASTING_POLLING_FAILURE, MAX_CONCURRENT_POLLS } from '../limits.js';
import { callRest, REST_CREDENTIALS, REST_INPUTS, type RestInputs } from '../outbound/rest.js';
import { mappingsAround } from '../secrets/process-secrets.js';
import { UsedSecrets } from '../secrets/used-secrets.js';
import { loggedError } from '../services.js';
import { deliver } from './correlation.js';
import { ElementProperties } from './element-properties.js';
import { reasonOf, VariableSearchError } from './event-history.js';
import { EventReader } from './event-reader.js';
import type { InboundElement } from './inbound-element.js';
import type { ListenerContext, ListeningConnector } from './listener-context.js';
import { subscriptionFilterOf, SUBSCRIPTIONS } from './waiting-instances.js';

interface Subscription {
  readonly messageSubscriptionKey: string;
  readonly processInstanceKey: string;
  readonly elementInstanceKey: string;
}

interface WaitingInstance {
  readonly element: InboundElement;
  readonly subscription: Subscription;
  /** When the next request is due, in monotonic time. It is infinite while a request is running. */
  dueAt: number;
  /**
   * Whether a polled response has been published as a message to this instance. Polling for the instance then stops. It resumes
   * if the next search shows that the instance is still waiting.
   */
  isAnswered?: boolean;
  /** The failure of the last request, if it has failed. */
  failure?: Failure | undefined;
}

interface Failure {
  /** The error message, which is logged whenever it changes. */
  readonly message: string;
  /** The reason that the monitor shows. Unlike `message`, it quotes nothing from variables or a response. */
  readonly reason: string;
  /** The number of consecutive failures. */
  readonly count: number;
  /** The monotonic time from which the failure counts as lasting, and is reported as a problem of the listener. */
  readonly lastingAt: number;
}

export const HTTP_POLLING: ListeningConnector = {
  inputs: {},
  credentials: REST_CREDENTIALS,
  async listen(_inputs, context) {
    const { properties, services, signal } = context;
    if (context.elements().some(({ kind }) => kind !== 'catch')) {
      throw new ConnectorInputError(
        'HTTP polling needs an instance that waits, so it cannot start a process.',
      );
    }
    const intervalMs = properties.durationMs('httpRequestInterval') ?? DEFAULT_POLLING_INTERVAL_MS;
    if (intervalMs === 0) throw new ConnectorInputError('Expected httpRequestInterval to be longer than 0.');
    // The earliest template calls this property `operatePollingInterval`.
    const searchIntervalMs =
      properties.durationMs('processPollingInterval') ?? properties.durationMs('operatePollingInterval');
    if (searchIntervalMs === 0)
      throw new ConnectorInputError('Expected processPollingInterval to be longer than 0.');
    // A missing permission cannot be detected, because a search then finds nothing instead of failing. So this hint is always
    // logged.
    context.log.info(
      'It polls for the waiting instances that the connectors may read (READ_PROCESS_INSTANCE, which the role connectors has).',
    );
    const poller = new Poller(context, intervalMs);
    const tickMs = Math.min(intervalMs, searchIntervalMs ?? Infinity, services.discovery.intervalMs);
    let problem: string | undefined;
    for (let searchAt = 0; !signal.aborted;) {
      if (performance.now() >= searchAt) {
        searchAt = performance.now() + (searchIntervalMs ?? 0);
        problem = await poller.findWaitingInstances().then(() => undefined, messageOf);
      }
      context.reportProblem(problem ?? poller.lastingFailure());
      if (problem === undefined) poller.startDueRequests();
      await pause(tickMs, undefined, { signal }).catch(() => undefined);
    }
  },
};

class Poller {
  #waiting = new Map<string, WaitingInstance>();
  #due: WaitingInstance[] = [];
  #requests = 0;
  /** The requests of one round share their stored credential. The next round reads it anew, and so notices a change. */
  readonly #credentials = new Map<string, Promise<CredentialVariable>>();

  constructor(
    private readonly context: ListenerContext,
    private readonly intervalMs: number,
  ) {}

  /**
   * Searches for the instances that wait at the listener's elements.
   * @throws GatewayError if the search fails
   */
  async findWaitingInstances(): Promise<void> {
    const waiting = new Map<string, WaitingInstance>();
    for (const element of this.context.elements()) {
      const filter = subscriptionFilterOf(element);
      for await (const subscription of this.context.services.rest.search<Subscription>(SUBSCRIPTIONS, {
        filter,
      })) {
        const key = `${subscription.messageSubscriptionKey} ${element.definition.processDefinitionKey}`;
        const instance = this.#waiting.get(key) ?? { element, subscription, dueAt: 0 };
        instance.isAnswered = false;
        waiting.set(key, instance);
      }
    }
    this.#waiting = waiting;
  }

  /**
   * Returns a description if polling has kept failing for some process instance. It names only the first such instance, so the
   * text stays the same when more instances fail.
   */
  lastingFailure(): string | undefined {
    const now = performance.now();
    for (const { subscription, failure } of this.#waiting.values()) {
      if (failure !== undefined && failure.lastingAt <= now)
        return `Polling fails at least for the instance ${subscription.processInstanceKey}, and goes on. ${failure.reason}`;
    }
    return undefined;
  }

  startDueRequests(): void {
    const now = performance.now();
    this.#credentials.clear();
    // The list is consumed from its end, so the longest overdue instance is sorted last.
    this.#due = [...this.#waiting.values()]
      .filter(({ dueAt, isAnswered }) => dueAt <= now && isAnswered !== true)
      .sort((a, b) => b.dueAt - a.dueAt);
    this.#startNext();
  }

  #startNext(): void {
    while (this.#requests < MAX_CONCURRENT_POLLS && !this.context.signal.aborted) {
      const instance = this.#due.pop();
      if (instance === undefined) return;
      this.#requests++;
      instance.dueAt = Infinity;
      void this.#poll(instance).then((retryAfterMs) => {
        this.#requests--;
        instance.dueAt = performance.now() + Math.max(this.intervalMs, retryAfterMs);
        this.#startNext();
      });
    }
  }

  /** Sends the request of one waiting instance. Returns the delay that the target requests before the next poll, or 0. */
  async #poll(instance: WaitingInstance): Promise<number> {
    const { element, subscription } = instance;
    const { services, signal, tenantId, log, onMasked, history } = this.context;
    // Each request gets its own list of secrets to mask. A shared list would grow without limit, because it would keep every
    // access token that was ever fetched.
    const secrets = new UsedSecrets(services.secrets, tenantId, onMasked);
    secrets.credentials.declare(REST_CREDENTIALS);
    const { mask } = secrets;
    const network = services.networks.of(tenantId).scoped({ signal, secrets });
    try {
      const variables = await variablesOf(services.rest, subscription).catch((error: unknown) => {
        throw error instanceof GatewayError ? new VariableSearchError(error) : error;
      });
      const inputs = await this.#inputsOf(element, variables, secrets);
      const response = await callRest(inputs, {
        network,
        mask,
        documents: services.documents({ network, mask: secrets.resultMask }),
      });
      // By default, the response is published as a message that is not buffered. The subscription is already open, and a buffered
      // response would be stale when the instance next waits at this element.
      const verdicts = new EventReader(secrets, true).read([element], response, {
        variables,
        defaultTimeToLiveMs: 0,
      });
      const delivery = await deliver(services.rest, verdicts, {
        latestDefinitionKey: undefined,
        hasSender: false,
      });
      history.delivered(delivery);
      instance.isAnswered = !element.isRepeating && delivery.correlation.outcome !== 'dropped';
      instance.failure = undefined;
      return 0;
    } catch (error) {
      if (!signal.aborted) history.failed(error);
      const isUnmatched = error instanceof ConnectorInputError && error.code === ACTIVATION_CONDITION_NOT_MET;
      const problem = isUnmatched || signal.aborted ? undefined : mask.text(messageOf(error));
      if (problem !== undefined && problem !== instance.failure?.message)
        log.warn(
          `Polling for the instance ${subscription.processInstanceKey} has failed, and goes on. ${loggedError(services, problem)}`,
        );
      instance.failure = problem === undefined ? undefined : failureOf(error, problem, instance.failure);
      return error instanceof ConnectorError ? (error.retryAfterMs ?? 0) : 0;
    }
  }

  async #inputsOf(element: InboundElement, variables: JsonObject, secrets: UsedSecrets): Promise<RestInputs> {
    const { services, tenantId } = this.context;
    const { [CREDENTIAL_INPUT]: source = '', url: urlSource } = element.properties;
    const properties = new ElementProperties(element.properties, secrets);
    const reference = credentialReferenceOf(source);
    if (reference === undefined) return properties.inputs(REST_INPUTS, variables);
    const variable = this.#credentials.getOrInsertComputed(source, () =>
      services.credentials(reference, tenantId),
    );
    const credential = await readCredential(reference, variable, secrets);
    secrets.credentials.inInput('authentication', credential.authentication);
    // The stored credential replaces the element's own authentication, so that input is not validated and its secrets are not
    // resolved.
    const { authentication: readAuthentication, ...fields } = REST_INPUTS;
    if (credential.url === undefined && !properties.has('url'))
      throw unusableCredential(reference, 'It has no URL, and neither has the element.');
    const url: Input<string> = (own, path) => input.text(urlWith(credential, own, urlSource), path);
    const authentication = readAuthentication(credential.authentication, 'authentication');
    const inputs = { ...properties.inputs({ ...fields, url }, variables), authentication };
    const own = Object.entries(element.properties).map(([target, text = '']) => ({ target, source: text }));
    confineCredential(reference, credential, inputs, secrets, (name) =>
      writtenTextsOf([...own, ...mappingsAround(element.xml)], name),
    );
    return inputs;
  }
}

function failureOf(error: unknown, message: string, previous: Failure | undefined): Failure {
  const count = (previous?.count ?? 0) + 1;
  const status = error instanceof ConnectorError && /^\d{3}$/.test(error.code ?? '') ? error.code : undefined;
  const isOfInput = error instanceof ConnectorInputError && status === undefined;
  const isLasting =
    isOfInput || status === '401' || status === '403' || count >= LASTING_POLLING_FAILURE.count;
  const hasReason =
    isOfInput ||
    status !== undefined ||
    error instanceof GatewayError ||
    error instanceof VariableSearchError;
  return {
    message,
    reason: hasReason ? reasonOf(error) : 'The request has failed. The log of the connectors says why.',
    count,
    lastingAt: isLasting ? 0 : (previous?.lastingAt ?? performance.now() + LASTING_POLLING_FAILURE.afterMs),
  };
}

/** The variables that the waiting element sees: its own, and those of the scopes around it that no inner one hides. */
async function variablesOf(rest: RestGateway, subscription: Subscription): Promise<JsonObject> {
  const { processInstanceKey, elementInstanceKey } = subscription;
  const found = rest.search<{ name: string; value: string }>('/variables/search?truncateValues=false', {
    filter: { processInstanceKey, effectiveIn: elementInstanceKey },
  });
  const entries = [];
  for await (const { name, value } of found) entries.push([name, value] as const);
  const isMasked = entries.some(([, value]) => mayHaveHiddenPart(value)) && (await hasMasks(rest));
  return Object.fromEntries(
    entries.map(([name, value]) => [name, isMasked ? markMasked(parseJson(value)) : parseJson(value)]),
  );
}
