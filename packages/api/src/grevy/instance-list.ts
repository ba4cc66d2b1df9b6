/** The list of process instances that the monitor shows, each with its display name. */
import { processInstanceResource } from '../resources/process-instances.js';
import { listOf, object } from '../schema/composites.js';
import { type Result, typedAs } from '../schema/result.js';
import { flag, integer, key, text } from '../schema/scalars.js';
import { nullable, optional, type Read } from '../schema/schema.js';

export type ListedInstance = Read<typeof processInstanceResource.searchResult> & {
  readonly caseName: string | null;
  /** The name of the end event at which a completed instance has ended, if that event has one. */
  readonly outcome?: string;
};

export const listedInstance = typedAs<ListedInstance>(
  object({
    ...processInstanceResource.searchResultFields,
    caseName: nullable(text),
    outcome: optional(text),
  }),
);

/** The keys of all process instances that a search by words has found, not only those on the current page. */
export const caseSearch = object({
  processInstanceKeys: listOf(key),
  /** False if only the newest instances were searched. */
  isComplete: flag,
});

export type CaseSearch = Result<typeof caseSearch>;

/** A value of an instance that contains a searched word. */
export interface ValueMatch {
  /**
   * Where the value was found: the name of a variable, a field path such as `customer.name`, or the text `business ID` or `tag`.
   */
  readonly name: string;
  /** The matching string or number, shortened to the part around the searched word. */
  readonly text: string;
}

/** The result of a substring search in the values of instances. */
export const valueSearch = object({
  searchedInstances: integer,
  /** The values that contain the search text, for the process instances on this page of results. */
  matches: listOf(object({ processInstanceKey: key, name: text, text })),
});

export type ValueSearch = Result<typeof valueSearch>;

/** The value of one of the `variableNames` in one instance: a string without its quotes, or else JSON. A long one is shortened. */
export const listedVariable = object({ processInstanceKey: key, name: text, text });

export type ListedVariable = Result<typeof listedVariable>;
