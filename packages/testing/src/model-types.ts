/** Helper types for tests, which are derived from the types that `grevy types` generates for a project's models. */
// oxlint-disable typescript/no-redundant-type-constituents -- the generated types are empty in this package
import type {
  ElementId,
  IfContract,
  IfTyped,
  JobError,
  JobTypes,
  JsonValue,
  ProcessTypes,
  UserTaskOutput,
  Variables,
} from '@grevy/client';

/** The type of an element ID of the process `P`. If `P` is just `string`, it allows the element IDs of all processes. */
export type ElementIdIn<P extends string> = IfTyped<
  string extends P ? ElementId : ProcessTypes<P>['elementId'],
  string
>;

/** The value that a test may expect of a variable. */
export type VariableValue<P extends string, Name, All = ProcessTypes<P>['variables']> = IfTyped<
  Name extends keyof All ? (JsonValue extends All[Name] ? unknown : All[Name]) : unknown,
  unknown
>;

type KnownJobTypeAt<E> = {
  [T in keyof Grevy.JobTypes]: Grevy.JobTypes[T] extends { elementId: infer Id }
    ? E extends Id
      ? T
      : never
    : never;
}[keyof Grevy.JobTypes];

/** The job types of an element and its listeners; `string` if the models do not determine any. */
export type JobTypeAt<E> = IfTyped<
  [KnownJobTypeAt<E>] extends [never] ? string : KnownJobTypeAt<E> & string,
  string
>;

/** The variables that complete the job or the user task at an element. */
export type OutputAt<E extends string> = IfTyped<
  E extends keyof Grevy.UserTasks ? UserTaskOutput<E> : JobTypes<JobTypeAt<E>>['output'],
  Variables
>;

/** The BPMN error that a test throws for a job. The error code alone is enough if the error needs no variables. */
export type ErrorOrCode<T extends string> = IfContract<
  JobTypes<T>['error'] | Exclude<JobTypes<T>['error'], { readonly variables: unknown }>['errorCode'],
  JobError<T> | JobTypes<T>['errorCode']
>;
