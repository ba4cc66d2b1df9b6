/** The list of process instances that the monitor shows, each with the name of its case. */
import { processInstanceResource } from '../resources/process-instances.js';
import { listOf, object } from '../schema/composites.js';
import { type Result, typedAs } from '../schema/result.js';
import { flag, key, text } from '../schema/scalars.js';
import { nullable, type Read } from '../schema/schema.js';

export type ListedInstance = Read<typeof processInstanceResource.searchResult> & {
  readonly caseName: string | null;
};

export const listedInstance = typedAs<ListedInstance>(
  object({ ...processInstanceResource.searchResultFields, caseName: nullable(text) }),
);

/** What a search by the name of the case has found, on all pages. */
export const caseSearch = object({
  processInstanceKeys: listOf(key),
  /** False if only the newest instances were searched. */
  isComplete: flag,
});

export type CaseSearch = Result<typeof caseSearch>;
