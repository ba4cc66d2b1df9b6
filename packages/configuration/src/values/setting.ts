/** What the table says about one setting: its type, default, bounds, meaning, and whether it has an effect here. */
import type { Topic } from '../settings/topics.js';
import type { RawValue } from './raw-value.js';

/** Whether a setting does something. Those without effect are accepted, so that existing files work, and named once. */
export type Effect =
  | { readonly kind: 'applied' }
  /** `reason` completes "… have no effect: ". */
  | { readonly kind: 'none'; readonly reason: string }
  /** Any value but the default stops the start: going on without it would be unsafe. */
  | { readonly kind: 'refused'; readonly reason: string };

export type NoEffect = Extract<Effect, { readonly kind: 'none' }>;

/** Where the reference page lists a setting: under its topic, or among those without effect. */
export type Listing =
  | { readonly topic: Topic; readonly effect?: Exclude<Effect, NoEffect> }
  | { readonly topic?: never; readonly effect: NoEffect };

/** A fragment of a JSON schema (draft 2020-12). */
export type JsonSchema = Readonly<Record<string, unknown>>;

/** `Field` is the type of `field`: the text itself, so that the compiler knows which part gets which value. */
export interface Setting<T, Field extends string = string> {
  /** Name of the type in the documentation. */
  readonly type: string;
  /** What holds when no source says anything. */
  readonly defaultValue: T;
  /** The default in the notation of the type, '' for none. */
  readonly defaultText: string;
  readonly documentation: string;
  /** Undefined for a setting without effect. */
  readonly topic: Topic | undefined;
  readonly effect: Effect;
  /** Where the value goes in the settings of the part that uses it; undefined when that takes more than the value. */
  readonly field: Field | undefined;
  /** Environment variable or flag that means this setting besides the names made from its path. */
  readonly alias: string | undefined;
  readonly schema: JsonSchema;
  /** Whether the value is a period after which data is deleted. */
  readonly deletes?: true;
  /** @throws ValueFailure when the text is no value of the type or out of bounds */
  parse(raw: RawValue): T;
}

export const APPLIED: Effect = { kind: 'applied' };
