/** The names and values that models and requests use. There are few of each, so that they collide between scopes and processes. */
import type { Dice } from '../dice.js';
import type { Json } from '../product.js';

/** The IDs of the generated processes. A process only calls processes that come later in this list, so no call is recursive. */
export const PROCESS_IDS = ['order', 'claim', 'delivery'] as const;

/**
 * The messages and signals of start events. Only clients send them, because a model that threw one could start itself endlessly.
 */
export const START_MESSAGES = ['ordered', 'claimed'] as const;
export const START_SIGNALS = ['opened'] as const;

export const THROWN_MESSAGES = ['paid', 'changed'] as const;
export const THROWN_SIGNALS = ['alarm', 'closed'] as const;
export const MESSAGE_NAMES = [...START_MESSAGES, ...THROWN_MESSAGES] as const;
export const SIGNAL_NAMES = [...START_SIGNALS, ...THROWN_SIGNALS] as const;

export const BUSINESS_IDS = ['order-1', 'order-2'];
export const CORRELATION_KEYS = ['k', 'k', 'l'] as const;
export const ERROR_CODES = ['late', 'lost'] as const;
export const JOB_TYPES = ['work', 'pack'] as const;
export const LISTENER_TYPES = ['check', 'notify'] as const;
export const VERSION_TAGS = ['v1', 'v2'] as const;
export const CLUSTER_VARIABLE_NAMES = ['limit', 'region'] as const;

/** The names of two variables that are set only by the mappings in actors.ts. */
export const ACTORS_VARIABLE = 'actors';
export const COMPLETER_VARIABLE = 'completer';

/** Only the mappings of caught-errors.ts set this variable. */
export const ERROR_VARIABLE = 'failure';

export const DECISION_ID = 'rate';
export const FORM_ID = 'details';
export const SCRIPT_ID = 'robot';

export const DOCUMENT_TEXT = 'An invoice';
export const DOCUMENT_REFERENCE = {
  'camunda.document.type': 'camunda',
  documentId: 'invoice',
  contentHash: '8097868b8350ef9ac3a95df806e23b3585779acabf22bb8ef938fcc9ad292f68',
} as const;

/**
 * The usual values of each variable. Models correlate messages by `key` and loop over `items`. The last two variables give a case
 * its display name.
 */
const VARIABLE_VALUES: Readonly<Record<string, readonly Json[]>> = {
  key: CORRELATION_KEYS,
  x: [0, 1, 2, 3],
  paid: [true, false],
  items: [['a', 'b'], ['a', 'b'], ['a'], [], [1, 2, 3]],
  item: ['a', 'b'],
  scan: [DOCUMENT_REFERENCE, null, null],
  claimId: ['C-1', 17],
  taskContextDisplayName: ['Ana Souza – Taxi', 'Jörg MÜLLER'],
};

const UNUSUAL_VALUES: readonly Json[] = [null, 'a', '', 1.5, true, [], { x: 1 }];

export const VARIABLE_NAMES = Object.keys(VARIABLE_VALUES);

export function drawValue(dice: Dice, name: string): Json {
  const usual = dice.uses('unusual values', 0.15) ? undefined : VARIABLE_VALUES[name];
  return dice.oneOf(usual ?? UNUSUAL_VALUES);
}

/** Generates random variables. Each variable is included with the given probability. */
export function drawVariables(dice: Dice, probability: number): Record<string, Json> {
  const names = dice.someOf(VARIABLE_NAMES, probability);
  return Object.fromEntries(names.map((name) => [name, drawValue(dice, name)]));
}

/** The name of the only secret, which every tenant has. */
export const SECRET_NAME = 'KEY';
export const SECRET_VALUE_PREFIX = 'explored-secret-of-';
/**
 * An input mapping writes a real secret to `SECRET_VARIABLE`. It writes ordinary text that merely looks like a secret reference
 * to `IMITATED_SECRET_VARIABLE`.
 */
export const SECRET_VARIABLE = 'credential';
export const IMITATED_SECRET_VARIABLE = 'imitation';
