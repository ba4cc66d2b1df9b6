/** Reads the definition of what a BPMN event catches or throws. */
import type { XmlElement } from '@grevy/xml';
import {
  childOf,
  eventDefinitionsOf,
  extensionOf,
  idOf,
  isBpmn,
  textOf,
  type BpmnDocument,
} from '../document/bpmn-document.js';
import { referencedActivity } from '../document/compensation.js';
import { conditionOf, variableEventsOf } from '../document/conditional-events.js';
import { featureOf8_9, MESSAGE_PUBLICATION } from '../document/semantics.js';
import { numeric } from '../expression/expression-compiler.js';
import type {
  CatchEventDefinition,
  MessageDefinition,
  MessagePublication,
  ThrowEventDefinition,
} from '../model/event-definition.js';
import type { Expression } from '../model/expression.js';
import type { TimerDefinition } from '../model/timer-definition.js';
import { BuildFailure } from './build-failure.js';
import { jobDefinition } from './job-definition.js';
import type { ModelExpressions } from './model-expressions.js';

const COMPENSATION = featureOf8_9('compensation events');
const CONDITIONAL_EVENTS = featureOf8_9('conditional events');

export class EventDefinitions {
  constructor(
    private readonly document: BpmnDocument,
    private readonly expressions: ModelExpressions,
  ) {}

  /**
   * Returns the definition that the event catches. If this kind of event cannot catch its definition, it is treated as a none
   * event.
   */
  caughtBy(event: XmlElement): CatchEventDefinition {
    const { document } = this;
    for (const definition of eventDefinitionsOf(event)) {
      switch (definition.localName) {
        case 'messageEventDefinition':
          return { type: 'MESSAGE', message: this.message(definition) };
        case 'timerEventDefinition':
          return { type: 'TIMER', timer: this.#timer(definition) };
        case 'signalEventDefinition':
          return { type: 'SIGNAL', name: this.#signalName(definition) };
        case 'conditionalEventDefinition': {
          if (!document.semantics.enables(CONDITIONAL_EVENTS)) break;
          const condition = this.expressions.feel(conditionOf(definition));
          return { type: 'CONDITIONAL', condition, variableEvents: variableEventsOf(definition) };
        }
        case 'errorEventDefinition': {
          const error = document.reference(definition, 'errorRef', 'error');
          return { type: 'ERROR', errorCode: error?.attribute('errorCode') ?? '' };
        }
        case 'escalationEventDefinition': {
          const escalation = document.reference(definition, 'escalationRef', 'escalation');
          return { type: 'ESCALATION', escalationCode: escalation?.attribute('escalationCode') ?? '' };
        }
        case 'linkEventDefinition':
          return { type: 'LINK', name: definition.attribute('name') ?? '' };
        case 'compensateEventDefinition':
          if (document.semantics.enables(COMPENSATION)) return { type: 'COMPENSATION' };
      }
    }
    return { type: 'NONE' };
  }

  /**
   * Returns the definition that an intermediate throw event throws. If the event has several, the priority is: message, link,
   * escalation, compensation, signal.
   */
  thrownByIntermediateEvent(event: XmlElement): ThrowEventDefinition | LinkThrow {
    const definitionOf = (name: string): XmlElement | undefined =>
      eventDefinitionsOf(event).find((definition) => isBpmn(definition, name));
    const message = definitionOf('messageEventDefinition');
    if (message !== undefined) return this.#messageThrow(event, message);
    const link = definitionOf('linkEventDefinition');
    if (link !== undefined) return { type: 'LINK', name: link.attribute('name') ?? '' };
    const escalation = definitionOf('escalationEventDefinition');
    if (escalation !== undefined) return this.#escalationThrow(escalation);
    const compensation = definitionOf('compensateEventDefinition');
    if (compensation !== undefined) return this.#compensationThrow(compensation);
    const signal = definitionOf('signalEventDefinition');
    return signal === undefined ? { type: 'NONE' } : { type: 'SIGNAL', name: this.#signalName(signal) };
  }

  thrownByEndEvent(event: XmlElement): ThrowEventDefinition {
    const [definition] = eventDefinitionsOf(event);
    switch (definition?.localName) {
      case 'messageEventDefinition':
        return this.#messageThrow(event, definition);
      case 'signalEventDefinition':
        return { type: 'SIGNAL', name: this.#signalName(definition) };
      case 'errorEventDefinition': {
        const error = this.document.reference(definition, 'errorRef', 'error');
        return { type: 'ERROR', errorCode: this.expressions.attribute(error, 'errorCode') };
      }
      case 'escalationEventDefinition':
        return this.#escalationThrow(definition);
      case 'compensateEventDefinition':
        return this.#compensationThrow(definition);
      case 'terminateEventDefinition':
        return { type: 'TERMINATE' };
      default:
        return { type: 'NONE' };
    }
  }

  /** The message that a definition or a receive task refers to. */
  message(referring: XmlElement): MessageDefinition {
    const message = this.document.reference(referring, 'messageRef', 'message');
    const subscription = message && extensionOf(message, 'subscription');
    return {
      name: this.expressions.attribute(message, 'name'),
      correlationKey: this.expressions.optional(subscription, 'correlationKey'),
    };
  }

  /**
   * Reads `zeebe:publishMessage`, or returns undefined if the element publishes no message.
   * @param referring the event definition or send task that has the `messageRef`
   */
  publication(element: XmlElement, referring: XmlElement): MessagePublication | undefined {
    const { document, expressions } = this;
    const extension = extensionOf(element, 'publishMessage');
    if (extension === undefined || !document.semantics.enables(MESSAGE_PUBLICATION)) return undefined;
    const timeToLive = expressions.optional(extension, 'timeToLive');
    return {
      name: expressions.attribute(document.reference(referring, 'messageRef', 'message'), 'name'),
      correlationKey: expressions.attribute(extension, 'correlationKey'),
      messageId: expressions.optional(extension, 'messageId'),
      timeToLive: timeToLive && numeric(timeToLive),
    };
  }

  #signalName(definition: XmlElement): Expression {
    return this.expressions.attribute(this.document.reference(definition, 'signalRef', 'signal'), 'name');
  }

  #escalationThrow(definition: XmlElement): ThrowEventDefinition {
    const escalation = this.document.reference(definition, 'escalationRef', 'escalation');
    return { type: 'ESCALATION', escalationCode: this.expressions.attribute(escalation, 'escalationCode') };
  }

  #compensationThrow(definition: XmlElement): ThrowEventDefinition {
    if (!this.document.semantics.enables(COMPENSATION)) return { type: 'NONE' };
    const activity = referencedActivity(definition, 'activityRef', this.document);
    return { type: 'COMPENSATION', activityId: activity && idOf(activity) };
  }

  #messageThrow(event: XmlElement, definition: XmlElement): ThrowEventDefinition {
    const isJob = extensionOf(event, 'taskDefinition') !== undefined;
    const job = isJob ? jobDefinition(event, this.expressions, this.document.semantics) : undefined;
    return { type: 'MESSAGE', job, publication: this.publication(event, definition) };
  }

  #timer(definition: XmlElement): TimerDefinition {
    const kinds = [
      ['duration', 'timeDuration'],
      ['date', 'timeDate'],
      ['cycle', 'timeCycle'],
    ] as const;
    for (const [kind, name] of kinds) {
      const text = childOf(definition, name);
      if (text !== undefined) return { kind, expression: this.expressions.read(textOf(text)) };
    }
    throw new BuildFailure('Must be exactly one type of timer: timeDuration, timeDate or timeCycle');
  }
}

/** A link throw event before its target is known. */
export interface LinkThrow {
  readonly type: 'LINK';
  readonly name: string;
}
