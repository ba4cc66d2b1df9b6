/**
 * Generates random event definitions of every type, for every position in which the engine supports them
 * (docs/reference/bpmn.md).
 */
import type { BpmnEventType } from '@grevy/bpmn';
import type { Drawing } from './drawing.js';
import {
  ERROR_CODES,
  JOB_TYPES,
  MESSAGE_NAMES,
  SIGNAL_NAMES,
  START_MESSAGES,
  START_SIGNALS,
  THROWN_MESSAGES,
  THROWN_SIGNALS,
} from './names.js';
import type { Attributes } from './process-graph.js';

/**
 * Where an event stands in a model. `interrupting` and `nonInterrupting` each cover both boundary events and the start events of
 * event sub-processes.
 */
export type EventPosition = 'start' | 'catch' | 'interrupting' | 'nonInterrupting' | 'throw' | 'end';

type Definition = (drawing: Drawing) => Attributes;
type DrawnEventType = Exclude<BpmnEventType, 'UNSPECIFIED' | 'LINK'>;

export const CONDITIONS = ['=x > 1', '=paid', '=x = 1 and paid = false'] as const;

const none: Definition = () => ({});
const message: Definition = ({ dice }) => ({ onMessage: dice.oneOf(MESSAGE_NAMES), correlationKey: '=key' });
const signal: Definition = ({ dice }) => ({ signal: dice.oneOf(SIGNAL_NAMES) });
const thrownSignal: Definition = ({ dice }) => ({ signal: dice.oneOf(THROWN_SIGNALS) });
const escalation: Definition = ({ dice }) => ({ escalation: dice.oneOf(['*', ...ERROR_CODES]) });
const thrownEscalation: Definition = ({ dice }) => ({ escalation: dice.oneOf(ERROR_CODES) });
const compensation: Definition = () => ({ compensate: '*' });

const timer: Definition = ({ dice }) =>
  dice.oneOf<Attributes>([
    { timeDuration: 'PT10S' },
    { timeDuration: 'PT1M' },
    { timeDuration: 'P1D' },
    { timeDate: '=now() + duration(string(x))' },
    { timeDate: '2100-01-01T00:00:00Z' },
  ]);

const cycle: Definition = ({ dice }) => ({ timeCycle: dice.oneOf(['R2/PT10S', 'R1/PT1M']) });

const condition: Definition = ({ dice }) => ({
  condition: dice.oneOf(CONDITIONS),
  variableEvents: dice.oneOf([undefined, undefined, 'create', 'update']),
});

/** Generates a message throw event, whose message is either sent by a job worker or published by the engine. */
export const thrownMessage: Definition = ({ dice, isModern }) => ({
  messageThrow: dice.oneOf(THROWN_MESSAGES),
  ...(isModern && dice.chance(0.6)
    ? { publishes: '=key', timeToLive: dice.oneOf([undefined, 'PT30S']) }
    : { type: dice.oneOf(JOB_TYPES) }),
});

/**
 * The generator for each event type and position. Links and compensation boundary events need a second element, so `edits.ts`
 * generates them.
 */
const DEFINITIONS: Readonly<Record<DrawnEventType, Partial<Record<EventPosition, Definition>>>> = {
  NONE: { throw: none, end: none },
  MESSAGE: {
    start: ({ dice }) => ({ onMessage: dice.oneOf(START_MESSAGES) }),
    catch: message,
    interrupting: message,
    nonInterrupting: message,
    throw: thrownMessage,
    end: thrownMessage,
  },
  TIMER: {
    start: cycle,
    catch: timer,
    interrupting: timer,
    nonInterrupting: (drawing) => drawing.dice.oneOf([timer, cycle])(drawing),
  },
  SIGNAL: {
    start: ({ dice }) => ({ signal: dice.oneOf(START_SIGNALS) }),
    catch: signal,
    interrupting: signal,
    nonInterrupting: signal,
    throw: thrownSignal,
    end: thrownSignal,
  },
  CONDITIONAL: {
    start: ({ dice }) => ({ condition: dice.oneOf(CONDITIONS) }),
    catch: condition,
    interrupting: condition,
    nonInterrupting: condition,
  },
  ERROR: {
    interrupting: ({ dice }) => ({ error: dice.oneOf(['*', ...ERROR_CODES]) }),
    end: ({ dice }) => ({ error: dice.oneOf(ERROR_CODES) }),
  },
  ESCALATION: {
    interrupting: escalation,
    nonInterrupting: escalation,
    throw: thrownEscalation,
    end: thrownEscalation,
  },
  TERMINATE: { end: () => ({ terminate: 'true' }) },
  COMPENSATION: { throw: compensation, end: compensation },
};

const MODERN_TYPES: readonly string[] = ['CONDITIONAL', 'COMPENSATION'] satisfies DrawnEventType[];

/** The attributes of an event definition, which are removed when the event gets a new definition. */
export const DEFINITION_ATTRIBUTES = [
  ...['onMessage', 'correlationKey', 'signal', 'error', 'escalation'],
  ...['timeDuration', 'timeDate', 'timeCycle', 'condition', 'variableEvents'],
];

/** Generates an event definition for a position. It falls back to a message event if the seed enables no type that fits there. */
export function drawEventDefinition(drawing: Drawing, position: EventPosition): Attributes {
  const { dice, isModern } = drawing;
  const enabled = Object.entries(DEFINITIONS)
    .filter(([type]) => dice.enables(`${type} events`) && (isModern || !MODERN_TYPES.includes(type)))
    .flatMap(([, positions]) => positions[position] ?? []);
  return (dice.anyOf(enabled) ?? DEFINITIONS.MESSAGE[position] ?? none)(drawing);
}
