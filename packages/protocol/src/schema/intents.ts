/** The types and functions that declare the intents of a value type, that is, its commands and events. */
import { SINCE_8_3, type Since } from './since.js';

/** The intent of a command. If `bans` is true, an unexpected failure while the command is processed bans the process instance. */
export interface CommandIntent {
  readonly kind: 'command';
  readonly number: number;
  readonly bans: boolean;
  readonly since: Since;
}

/** The intent of an event, which records something that has happened. */
export interface EventIntent {
  readonly kind: 'event';
  readonly number: number;
  readonly bans: false;
  readonly since: Since;
}

/** Intents of a value type by name. Numbers are stored: never change or reuse one. */
export type IntentMap = Readonly<Record<string, CommandIntent | EventIntent>>;

export const command = (number: number, since: Since = SINCE_8_3): CommandIntent => ({
  kind: 'command',
  number,
  bans: false,
  since,
});

export const banningCommand = (number: number, since: Since = SINCE_8_3): CommandIntent => ({
  kind: 'command',
  number,
  bans: true,
  since,
});

export const event = (number: number, since: Since = SINCE_8_3): EventIntent => ({
  kind: 'event',
  number,
  bans: false,
  since,
});

/** The intents of an entity that clients create, update and delete, such as a user or a cluster variable. */
export const changeIntents = {
  CREATE: command(0),
  CREATED: event(1),
  UPDATE: command(2),
  UPDATED: event(3),
  DELETE: command(4),
  DELETED: event(5),
} as const;
