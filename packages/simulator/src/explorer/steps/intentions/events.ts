/** Scenario steps that trigger the events for which processes wait: messages, signals, conditions and timers. */
import { CORRELATION_KEYS, drawVariables, MESSAGE_NAMES, SIGNAL_NAMES } from '../../models/names.js';
import { replayedRowsOf } from '../../engine-rows.js';
import type { Fields, Intention } from '../intention.js';
import type { Situation } from '../situation.js';

const MESSAGE_OPERATIONS = /^POST \/messages\/|^PublishMessage$/;

export const EVENT_INTENTIONS: readonly Intention[] = [
  { operations: MESSAGE_OPERATIONS, weight: 6, isEssential: true, draw: awaitedMessage },
  { operations: MESSAGE_OPERATIONS, weight: 5, isEssential: true, draw: startMessage },
  { operations: MESSAGE_OPERATIONS, weight: 3, draw: anyMessage },
  { operations: /\/signals\/broadcast$|^BroadcastSignal$/, weight: 4, isEssential: true, draw: signal },
  {
    operations: /\/conditionals\/|^EvaluateConditional$/,
    weight: 4,
    isEssential: true,
    draw: conditionalStart,
  },
  { operations: /\/timers\//, weight: 4, draw: timer },
  { operations: /\/schedules\//, weight: 3, draw: schedule },
];

function message({ dice }: Situation, name: string, correlationKey: string, tenantId: string): Fields {
  const timeToLive = dice.uses('buffered messages', 0.6) ? dice.oneOf([5000, 3_600_000]) : 0;
  return { name, correlationKey, tenantId, timeToLive, variables: drawVariables(dice, 0.7) };
}

function awaitedMessage(situation: Situation): Fields | undefined {
  const awaited = situation.dice.anyOf(
    replayedRowsOf(situation.product, (state) => state.messageSubscriptions.table),
  )?.value;
  return awaited && message(situation, awaited.messageName, awaited.correlationKey, awaited.tenantId);
}

function startMessage(situation: Situation): Fields | undefined {
  const { dice, product } = situation;
  const start = dice.anyOf(
    replayedRowsOf(product, (state) => state.messageStartEventSubscriptions.table),
  )?.value;
  return (
    start && message(situation, start.messageName, dice.oneOf([...CORRELATION_KEYS, '']), start.tenantId)
  );
}

function anyMessage(situation: Situation): Fields {
  const { dice } = situation;
  return message(situation, dice.oneOf(MESSAGE_NAMES), dice.oneOf(CORRELATION_KEYS), situation.anyTenantId());
}

function signal({ dice, product }: Situation): Fields | undefined {
  const awaited = dice.anyOf(replayedRowsOf(product, (state) => state.signalSubscriptions.table))?.value;
  if (awaited === undefined) return undefined;
  const signalName = dice.chance(0.9) ? awaited.signalName : dice.oneOf(SIGNAL_NAMES);
  return { signalName, tenantId: awaited.tenantId, variables: drawVariables(dice, 0.7) };
}

function conditionalStart({ dice, product }: Situation): Fields | undefined {
  const subscriptions = replayedRowsOf(product, (state) => state.conditionalSubscriptions.table);
  const start = dice.anyOf(subscriptions.filter(({ value }) => value.elementInstanceKey < 0))?.value;
  return start && { tenantId: start.tenantId, variables: drawVariables(dice, 0.9) };
}

function timer(situation: Situation): Fields | undefined {
  const { dice, product } = situation;
  const drawn = dice.anyOf(replayedRowsOf(product, (state) => state.timers.table));
  return (
    drawn && {
      timerKey: situation.placeholder('timer', drawn.key),
      processInstanceKey: situation.placeholder('processInstance', drawn.value.processInstanceKey),
      elementId: dice.oneOf([undefined, drawn.value.targetElementId]),
    }
  );
}

function schedule({ dice, product }: Situation): Fields | undefined {
  const timers = replayedRowsOf(product, (state) => state.timers.table);
  const drawn = dice.anyOf(timers.filter(({ value }) => value.elementInstanceKey < 0))?.value;
  return (
    drawn && {
      tenantId: drawn.tenantId,
      processDefinitionId: product.replayedStateOf(1).processDefinitions.get(drawn.processDefinitionKey)
        ?.value.bpmnProcessId,
      elementId: dice.oneOf([undefined, drawn.targetElementId]),
    }
  );
}
