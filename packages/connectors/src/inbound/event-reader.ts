/** Evaluates an event for each element, with the settings of that element's own version (spec 34 §4.2, ADR 160). */
import type { JsonObject, JsonValue } from '@grevy/client';
import { ConnectorInputError, errorOf } from '../errors.js';
import { evaluateExpression } from '../frame/expressions.js';
import { rejectLackingProperties } from '../frame/lacking-inputs.js';
import { namesOf, outputOf, settingOf } from '../frame/output.js';
import { markUntrusted } from '../gateway/untrusted-documents.js';
import { ACTIVATION_CONDITION_NOT_MET } from '../inbound-connector.js';
import { input } from '../input.js';
import { jsonText } from '../json.js';
import { DEFAULT_MESSAGE_TTL_MS, MAX_RESULT_BYTES } from '../limits.js';
import type { UsedSecrets } from '../secrets/used-secrets.js';
import { ElementProperties } from './element-properties.js';
import type { InboundElement } from './inbound-element.js';

/** The code of the error for an event whose variables exceed `MAX_RESULT_BYTES`. */
export const RESULT_TOO_LARGE = 'RESULT_TOO_LARGE';
/** The code of the error for an element that could never take an event. */
export const INVALID_ELEMENT = 'INVALID_ELEMENT';

export interface EventOptions {
  /** Extra variables for the activation condition, the correlation key and the message id. The event's own fields win. */
  readonly variables?: JsonObject;
  /**
   * The event without the data that must not be stored, such as credentials. If it is set, the result variables are computed from
   * it.
   */
  readonly storedEvent?: JsonValue;
  /** The message's time to live if the element has no `messageTtl`. */
  readonly defaultTimeToLiveMs?: number;
  /**
   * Set if the source may deliver the same event twice. The event is then always published as a message, so that the engine
   * rejects a duplicate by its message ID. `messageId` is that ID, unless the element defines its own.
   */
  readonly repetition?: { readonly messageId: string; readonly timeToLiveOfStartMs: number };
  /** Set if the event has draft documents. It stores the documents, and returns the event with their real references. */
  readonly storeDocuments?: () => Promise<JsonValue>;
}

export interface InboundMessage {
  readonly name: string;
  readonly correlationKey: string;
  readonly messageId: string | undefined;
  readonly timeToLive: number;
}

export interface Acceptance {
  readonly element: InboundElement;
  readonly variables: JsonValue;
  readonly isSynchronous: boolean;
  /** The message to send, or undefined for a none start event. */
  readonly message: InboundMessage | undefined;
}

export interface Rejection {
  readonly element: InboundElement;
  readonly error: Error;
  /**
   * Why the BPMN element has not accepted the inbound event.
   * - `unmatched`: the activation condition is not met. `consumed`: the same, but the element has `consumeUnmatchedEvents`.
   * - `failed`: an expression has failed.
   * - `barred`: the element's listener is down, or could not authenticate the sender.
   */
  readonly kind: 'consumed' | 'unmatched' | 'failed' | 'barred';
}

export type Verdict = Acceptance | Rejection;

const CONDITIONS = ['activationCondition', 'inbound.activationCondition'];
/** The properties that can contain the result expression. The earliest templates use `inbound.variableMapping`. */
const RESULT_EXPRESSIONS = ['resultExpression', 'inbound.variableMapping'];
/**
 * The properties that determine which message an inbound event is turned into. Several BPMN catch events of one process version
 * may accept the same inbound event only if these properties are equal.
 */
const MESSAGE_PROPERTIES = [
  'correlationKeyExpression',
  'messageIdExpression',
  'resultVariable',
  'messageTtl',
  ...RESULT_EXPRESSIONS,
];

const flag = input.optional(input.boolean, false);

export function isAcceptance(verdict: Verdict): verdict is Acceptance {
  return 'variables' in verdict;
}

export function barred(elements: readonly InboundElement[], error: unknown): readonly Rejection[] {
  return elements.map((element) => ({ element, error: errorOf(error), kind: 'barred' }));
}

export class EventReader {
  /**
   * Creates a reader for the events of one listener.
   * @param isBuiltIn whether to reject the properties that the built-in connector lacks. A custom connector of the same type may
   * support them.
   */
  constructor(
    private readonly secrets: UsedSecrets,
    private readonly isBuiltIn: boolean,
  ) {}

  /** Why the element could never take an event; undefined if it can. */
  problemOf(element: InboundElement): ConnectorInputError | undefined {
    const properties = this.#propertiesOf(element);
    try {
      if (this.isBuiltIn) rejectLackingProperties(element.type, element.properties);
      properties.checkExpressions(...CONDITIONS, ...RESULT_EXPRESSIONS);
      properties.read('consumeUnmatchedEvents', flag);
      properties.read('synchronousResponse', flag);
      if (element.kind === 'noneStart') return undefined;
      properties.checkExpressions('correlationKeyExpression', 'messageIdExpression');
      properties.durationMs('messageTtl');
      messageNameOf(element);
      return undefined;
    } catch (cause) {
      return new ConnectorInputError(errorOf(cause).message, { code: INVALID_ELEMENT, cause });
    }
  }

  /** Evaluates the event for each element, and returns whether that element accepts or rejects it. */
  read(
    elements: readonly InboundElement[],
    event: JsonValue,
    options: EventOptions = {},
  ): readonly Verdict[] {
    const verdicts = elements.map((element) => this.#verdictOf(element, event, options));
    const accepting = verdicts.filter(isAcceptance).map(({ element }) => element);
    return verdicts.map((verdict) => {
      const error = isAcceptance(verdict) ? ambiguityOf(verdict.element, accepting) : undefined;
      return error === undefined ? verdict : { element: verdict.element, error, kind: 'failed' };
    });
  }

  #verdictOf(element: InboundElement, event: JsonValue, options: EventOptions): Verdict {
    const problem = this.problemOf(element);
    if (problem !== undefined) return { element, error: problem, kind: 'barred' };
    const properties = this.#propertiesOf(element);
    const names = { ...options.variables, ...namesOf(event) };
    try {
      const condition = CONDITIONS.find((name) => properties.has(name));
      if (condition !== undefined && properties.evaluate(condition, names) !== true) {
        const error = new ConnectorInputError('The event does not meet the activation condition.', {
          code: ACTIVATION_CONDITION_NOT_MET,
        });
        return {
          element,
          error,
          kind: properties.read('consumeUnmatchedEvents', flag) ? 'consumed' : 'unmatched',
        };
      }
      return {
        element,
        variables: this.#variablesOf(element, options.storedEvent ?? event),
        isSynchronous: options.repetition === undefined && properties.read('synchronousResponse', flag),
        message: element.kind === 'noneStart' ? undefined : this.#messageOf(element, names, options),
      };
    } catch (error) {
      return { element, error: errorOf(error), kind: 'failed' };
    }
  }

  #messageOf(element: InboundElement, names: JsonObject, options: EventOptions): InboundMessage {
    const properties = this.#propertiesOf(element);
    const correlationKey = textOf(properties, 'correlationKeyExpression', names);
    if (correlationKey === undefined && element.kind === 'catch')
      throw new ConnectorInputError('The correlationKeyExpression gives no correlation key for this event.');
    const { repetition, defaultTimeToLiveMs = DEFAULT_MESSAGE_TTL_MS } = options;
    const ofStart = element.kind === 'messageStart' ? repetition?.timeToLiveOfStartMs : undefined;
    return {
      name: messageNameOf(element),
      correlationKey: correlationKey ?? '',
      messageId: textOf(properties, 'messageIdExpression', names) ?? repetition?.messageId,
      timeToLive: properties.durationMs('messageTtl') ?? ofStart ?? defaultTimeToLiveMs,
    };
  }

  #variablesOf(element: InboundElement, event: JsonValue): JsonValue {
    const properties = this.#propertiesOf(element);
    const name = RESULT_EXPRESSIONS.find((each) => properties.has(each));
    const resultExpression = name === undefined ? undefined : properties.expression(name);
    const variables = this.secrets.resultMask.value(
      outputOf({ ...element.properties, resultExpression }, markUntrusted(event)) ?? {},
    );
    const bytes = Buffer.byteLength(jsonText(variables));
    if (bytes <= MAX_RESULT_BYTES) return variables;
    throw new ConnectorInputError(
      `The event gives ${bytes} bytes of variables, but at most ${MAX_RESULT_BYTES} fit (MAX_RESULT_BYTES). Select less with the result expression.`,
      { code: RESULT_TOO_LARGE },
    );
  }

  #propertiesOf({ properties }: InboundElement): ElementProperties {
    return new ElementProperties(properties, this.secrets);
  }
}

function textOf(properties: ElementProperties, name: string, names: JsonObject): string | undefined {
  const value = properties.evaluate(name, names);
  if (value === null) return undefined;
  if (typeof value !== 'object') return String(value);
  throw new ConnectorInputError(`Expected the ${name} to give a string or a number.`);
}

function ambiguityOf(
  { definition }: InboundElement,
  accepting: readonly InboundElement[],
): Error | undefined {
  const [first, ...others] = accepting.filter((each) => each.definition.version === definition.version);
  const rival = first && others.find((other) => !publishTheSame(first, other));
  if (first === undefined || rival === undefined) return undefined;
  return new ConnectorInputError(
    `The event meets the activation conditions of both '${first.id}' and '${rival.id}' (version ${definition.version}), but only one element can take it.`,
  );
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
