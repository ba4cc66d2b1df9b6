/** The description of one setting: its type, default, limits and meaning, and whether Grevy applies it. */
import type { Topic } from '../settings/topics.js';
import type { RawValue } from './raw-value.js';
import type { Scope } from './scope.js';

/** Whether a setting does something. A setting without effect is accepted, so that existing files work, and is reported once. */
export type Effect =
  | { readonly kind: 'applied' }
  /** The setting is accepted but ignored. `reason` completes the message "… have no effect: ". */
  | { readonly kind: 'none'; readonly reason: string }
  /** Any value but the default stops the start, because ignoring the setting would be unsafe. */
  | { readonly kind: 'refused'; readonly reason: string };

export type NoEffect = Extract<Effect, { readonly kind: 'none' }>;

/** A setting with an effect needs a scope, and the configuration reference lists it under a topic. The others have a list of their own. */
export type Listing =
  | { readonly topic?: Topic; readonly scope: Scope; readonly effect?: Exclude<Effect, NoEffect> }
  | { readonly topic?: never; readonly scope?: never; readonly effect: NoEffect };

/** A fragment of a JSON schema (draft 2020-12). */
export type JsonSchema = Readonly<Record<string, unknown>>;

/**
 * The description of one setting. `Field` is the literal type of `field`, so that the compiler knows which part of the server
 * gets which value.
 */
export interface Setting<T, Field extends string = string> {
  /** Name of the type in the documentation. */
  readonly type: string;
  /** The value that applies if no source gives one. */
  readonly defaultValue: T;
  /** The default value as a user would write it, or an empty string if there is no default. */
  readonly defaultText: string;
  readonly documentation: string;
  /** The section of the reference page that lists the setting. It is undefined for a setting without effect. */
  readonly topic: Topic | undefined;
  readonly effect: Effect;
  readonly scope: Scope;
  /**
   * The property that receives the value in the options of the server component that uses the setting. It is undefined if the
   * value is not passed on directly.
   */
  readonly field: Field | undefined;
  /** An additional environment variable or flag for this setting, besides the names that are derived from its path. */
  readonly alias: string | undefined;
  readonly schema: JsonSchema;
  /** Whether the value is a period after which data is deleted. */
  readonly deletes?: true;
  /**
   * Parses the value that a source has given.
   * @throws ValueFailure if the text is not a valid value of the type, or is out of bounds
   */
  parse(raw: RawValue): T;
}

export const APPLIED: Effect = { kind: 'applied' };

/** Lists the settings of a table under a topic, except those that name another one or have no effect. */
export function inTopic<Table extends Record<string, Pick<Setting<unknown>, 'topic' | 'effect'>>>(
  topic: Topic,
  table: Table,
): Table {
  for (const setting of Object.values(table)) {
    if (setting.effect.kind !== 'none') Object.assign(setting, { topic: setting.topic ?? topic });
  }
  return table;
}
