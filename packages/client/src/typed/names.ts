/** The types of the names in the models, such as process IDs. Without generated types, each of them is `string`. */
// oxlint-disable typescript/no-redundant-type-constituents, typescript/no-duplicate-type-constituents -- the generated types are empty in this package
import type { Variables } from '../json-mapper.js';

/**
 * Selects `Typed` if types have been generated from the models, and otherwise `Untyped`. TypeScript resolves this where a type is
 * declared, so a program without generated types never sees `Typed`.
 */
export type IfTyped<Typed, Untyped> = [keyof Grevy.Processes | keyof Grevy.Decisions] extends [never]
  ? Untyped
  : Typed;

/** Selects `With` if the types were generated with a contract file, and otherwise `Without`. */
export type IfContract<With, Without> = [keyof Grevy.Contract] extends [never] ? Without : With;

/**
 * The type that `unchecked()` returns: a name or variables that are exempt from the generated types. Such a value is only meant
 * to be passed to a client method.
 */
export type Unchecked = string & { readonly unchecked: true };

/**
 * Exempts a name or variables from the generated types, and returns them unchanged.
 * @example
 * await client.publishMessage({ name: unchecked('of-another-team'), variables: { any: 1 } });
 */
export function unchecked(name: string): Unchecked;
// This overload's result can be assigned to any expected type, such as `ProcessTypes<'order'>['start']`.
export function unchecked<Expected = unknown>(variables: Variables): Unchecked & Expected;
export function unchecked(nameOrVariables: Variables): Unchecked {
  return nameOrVariables as Unchecked;
}

export type Name<Known> = IfTyped<(Known & string) | Unchecked, string>;

/** The type of one field of a model. For a union of models, it is the union of that field's types. */
export type Field<Model, Key extends string> =
  Model extends Readonly<Record<Key, infer Value>> ? Value : never;

export type ProcessId = Name<keyof Grevy.Processes>;
export type JobType = Name<keyof Grevy.JobTypes>;
export type MessageName = Name<keyof Grevy.Messages>;
export type SignalName = Name<keyof Grevy.Signals>;
export type DecisionId = Name<keyof Grevy.Decisions>;
export type UserTaskId = Name<keyof Grevy.UserTasks>;
/** The ID of an element in any of the processes. */
export type ElementId = Name<Field<Grevy.Processes[keyof Grevy.Processes], 'elementId'>>;
/** An error code of any job type. */
export type ErrorCode = Name<Field<Grevy.JobTypes[keyof Grevy.JobTypes], 'errorCode'>>;
