/** Hands an event to the engine: it finds the element that takes it, and sends what that kind needs (spec 34 §4.2). */
import { GatewayError, type JsonObject, type JsonValue } from '@grevy/client';
import { ConnectorInputError } from '../errors.js';
import { evaluateExpression } from '../frame/expressions.js';
import { namesOf, outputOf, settingOf } from '../frame/output.js';
import type { RestGateway } from '../gateway/rest-gateway.js';
import { ACTIVATION_CONDITION_NOT_MET, type Correlation } from '../inbound-connector.js';
import { input } from '../input.js';
import { jsonText } from '../json.js';
import { DEFAULT_MESSAGE_TTL_MS, MAX_RESULT_BYTES, SYNCHRONOUS_RESULT_TIMEOUT_MS } from '../limits.js';
import type { UsedSecrets } from '../secrets/used-secrets.js';
import type { ElementGroup } from './deduplication.js';
import { ElementProperties } from './element-properties.js';
import type { InboundElement } from './inbound-element.js';

/** The code of the error for an event whose variables exceed `MAX_RESULT_BYTES`. */
export const RESULT_TOO_LARGE = 'RESULT_TOO_LARGE';

export interface EventOptions {
  /** Further names for the condition, the key and the id. Those of the event win. */
  readonly variables?: JsonObject;
  /** Applies if the element has no `messageTtl`. */
  readonly defaultTimeToLiveMs?: number;
}

type Acknowledgement = Omit<Correlation, 'outcome'>;

const CONDITIONS = ['activationCondition', 'inbound.activationCondition'];
/** Several catch events may take one event if they would all publish the same message. */
const MESSAGE_PROPERTIES = [
  'correlationKeyExpression',
  'messageIdExpression',
  'resultVariable',
  'resultExpression',
  'messageTtl',
];

const flag = input.optional(input.boolean, false);

export class Correlator {
  constructor(
    private readonly rest: Pick<RestGateway, 'post'>,
    private readonly secrets: UsedSecrets,
  ) {}

  /** @throws ConnectorInputError if the element could never take an event */
  check(element: InboundElement): void {
    const properties = this.#propertiesOf(element);
    properties.checkExpressions(...CONDITIONS, 'resultExpression');
    properties.read('consumeUnmatchedEvents', flag);
    properties.read('synchronousResponse', flag);
    if (element.kind === 'noneStart') return;
    properties.checkExpressions('correlationKeyExpression', 'messageIdExpression');
    properties.durationMs('messageTtl');
    messageNameOf(element);
  }

  /** @throws ConnectorInputError, GatewayError */
  async correlate(group: ElementGroup, event: JsonValue, options: EventOptions = {}): Promise<Correlation> {
    const names = { ...options.variables, ...namesOf(event) };
    const element = this.#elementFor(group, names);
    if (element === undefined) return { outcome: 'dropped', tenantId: group[0].definition.tenantId };
    const properties = this.#propertiesOf(element);
    const variables = this.#variablesOf(element, event);
    const isSynchronous = properties.read('synchronousResponse', flag);
    if (element.kind === 'noneStart') return this.#createInstance(element, variables, isSynchronous);

    const { tenantId } = element.definition;
    const correlationKey = this.#textOf(properties, 'correlationKeyExpression', names);
    if (correlationKey === undefined && element.kind === 'catch') {
      throw new ConnectorInputError('The correlationKeyExpression gives no correlation key for this event.');
    }
    const message = {
      name: messageNameOf(element),
      correlationKey: correlationKey ?? '',
      variables,
      tenantId,
    };
    if (isSynchronous) {
      return {
        ...(await this.rest.post<Acknowledgement>('/messages/correlation', message)),
        outcome: 'correlated',
      };
    }
    const messageId = this.#textOf(properties, 'messageIdExpression', names);
    const timeToLive =
      properties.durationMs('messageTtl') ?? options.defaultTimeToLiveMs ?? DEFAULT_MESSAGE_TTL_MS;
    try {
      const publication = { ...message, messageId, timeToLive };
      return {
        ...(await this.rest.post<Acknowledgement>('/messages/publication', publication)),
        outcome: 'published',
      };
    } catch (error) {
      const isRepeated = error instanceof GatewayError && error.code === 'ALREADY_EXISTS';
      if (isRepeated && messageId !== undefined) return { outcome: 'duplicate', tenantId };
      throw error;
    }
  }

  /** Undefined if the event is to be dropped. */
  #elementFor(group: ElementGroup, names: JsonObject): InboundElement | undefined {
    const [first, ...others] = group.filter((element) => {
      const properties = this.#propertiesOf(element);
      const condition = CONDITIONS.find((name) => properties.has(name));
      return condition === undefined || properties.evaluate(condition, names) === true;
    });
    if (first === undefined) {
      if (group.every((element) => this.#propertiesOf(element).read('consumeUnmatchedEvents', flag)))
        return undefined;
      throw new ConnectorInputError('The event does not meet the activation condition.', {
        code: ACTIVATION_CONDITION_NOT_MET,
      });
    }
    const rival = others.find((other) => !publishTheSame(first, other));
    if (rival === undefined) return first;
    const [one, other] = [first, rival].map(
      ({ id, definition }) => `'${id}' (version ${definition.version})`,
    );
    throw new ConnectorInputError(
      `The event meets the activation conditions of both ${one} and ${other}, but only one element can take it.`,
    );
  }

  #variablesOf(element: InboundElement, event: JsonValue): JsonValue {
    const resultExpression = this.#propertiesOf(element).expression('resultExpression');
    const variables = this.secrets.resultMask.value(
      outputOf({ ...element.properties, resultExpression }, event) ?? {},
    );
    const bytes = Buffer.byteLength(jsonText(variables));
    if (bytes <= MAX_RESULT_BYTES) return variables;
    throw new ConnectorInputError(
      `The event gives ${bytes} bytes of variables, but at most ${MAX_RESULT_BYTES} fit (MAX_RESULT_BYTES). Select less with the result expression.`,
      { code: RESULT_TOO_LARGE },
    );
  }

  #textOf(properties: ElementProperties, name: string, names: JsonObject): string | undefined {
    const value = properties.evaluate(name, names);
    if (value === null) return undefined;
    if (typeof value !== 'object') return String(value);
    throw new ConnectorInputError(`Expected the ${name} to give a string or a number.`);
  }

  async #createInstance(
    element: InboundElement,
    variables: JsonValue,
    awaitCompletion: boolean,
  ): Promise<Correlation> {
    const { processDefinitionKey, tenantId } = element.definition;
    const waiting = awaitCompletion && { awaitCompletion, requestTimeout: SYNCHRONOUS_RESULT_TIMEOUT_MS };
    const created = await this.rest.post<{ processInstanceKey: string; variables: JsonObject }>(
      '/process-instances',
      { processDefinitionKey, tenantId, variables, ...waiting },
      // The gateway's own timeout has to come first, because its message says what has happened.
      awaitCompletion ? 2 * SYNCHRONOUS_RESULT_TIMEOUT_MS : undefined,
    );
    return {
      outcome: 'created',
      tenantId,
      processInstanceKey: created.processInstanceKey,
      ...(awaitCompletion && { variables: created.variables }),
    };
  }

  #propertiesOf({ properties }: InboundElement): ElementProperties {
    return new ElementProperties(properties, this.secrets);
  }
}

function publishTheSame(one: InboundElement, other: InboundElement): boolean {
  return (
    one.kind === 'catch' &&
    other.kind === 'catch' &&
    one.messageName === other.messageName &&
    MESSAGE_PROPERTIES.every((name) => settingOf(one.properties, name) === settingOf(other.properties, name))
  );
}

function messageNameOf({ id, messageName = '' }: InboundElement): string {
  const name = messageName.startsWith('=')
    ? evaluateExpression('name of the message', messageName, {})
    : messageName;
  if (typeof name === 'string' && name !== '') return name;
  throw new ConnectorInputError(
    `Expected '${id}' to be a none start event of the process, or to have a message whose name needs no variables.`,
  );
}
