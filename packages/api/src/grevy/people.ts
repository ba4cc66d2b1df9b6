/** The directory of people: the stored names of users and groups, and those to whom a task can be handed over (ADR 205). */
import { MAX_DIRECTORY_IDS, MAX_REASSIGNED_TASKS } from '../limits.js';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { choice, date, flag, integer, key, searchText, text } from '../schema/scalars.js';
import { nullable, optional, type Read } from '../schema/schema.js';
import { pageLimit } from '../schema/search-request.js';

export const namesRequest = object(
  {
    usernames: optional(listOf(text, MAX_DIRECTORY_IDS), []),
    groupIds: optional(listOf(text, MAX_DIRECTORY_IDS), []),
  },
  'refused',
);

export type NamesRequest = Read<typeof namesRequest>;

const storedName = object({ id: text, name: text });

/** An ID without a stored name is left out, and so is one that the caller may not know. */
export const storedNames = object({ users: listOf(storedName), groups: listOf(storedName) });

export type StoredNames = Result<typeof storedNames>;

export const peopleRequest = object(
  {
    username: optional(text),
    /** Words that occur in the name or in the username. */
    search: optional(searchText, ''),
    hasLeft: optional(flag),
    from: optional(integer, 0),
    limit: pageLimit,
  },
  'refused',
);

export type PeopleRequest = Read<typeof peopleRequest>;

const person = object({
  username: text,
  name: nullable(text),
  email: nullable(text),
  /** Only the groups and tenants that the caller may read. */
  groupIds: listOf(text),
  tenantIds: listOf(text),
  /** Of the sign-in at a provider that wrote the entry. A later one that changes nothing is not always written. */
  signInDate: nullable(date),
  /** Null unless the person is marked as having left. */
  departureDate: nullable(date),
});

export type Person = Result<typeof person>;

export const listedPeople = object({ items: listOf(person), totalItems: integer });

export type ListedPeople = Result<typeof listedPeople>;

export const recipientsRequest = object(
  {
    /** The tasks that are to be handed over. */
    userTaskKeys: listOf(key, MAX_REASSIGNED_TASKS),
    /** Words that occur in the name or in the ID. */
    search: optional(searchText, ''),
  },
  'refused',
);

const recipient = object({
  type: choice('USER', 'GROUP'),
  id: text,
  name: nullable(text),
  /** Whether the user, or a member of the group, could open each of the tasks afterwards. Null if the server cannot tell. */
  canOpen: nullable(flag),
});

export type Recipient = Result<typeof recipient>;

export const recipients = object({
  items: listOf(recipient),
  hasMore: flag,
  /** Whether the server knows everybody to whom the caller could hand the tasks over. */
  isComplete: flag,
});

export type Recipients = Result<typeof recipients>;

export const groupAssignmentRequest = object({ groupId: text }, 'refused');
