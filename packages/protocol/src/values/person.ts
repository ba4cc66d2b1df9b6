/**
 * PERSON and PEOPLE_QUERY (ADR 302): what an OpenID Connect provider has said about a person at the last sign-in. Only partition 1
 * has these records, and no record format shows them.
 */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

const claim = object((field) => ({ claimName: field.string(''), claimValue: field.string('') }));

export const person = object((field) => ({
  username: field.string(''),
  /** When the provider issued the token, in epoch milliseconds. */
  signedInAt: field.long(0),
  name: field.string(''),
  email: field.string(''),
  /** The claim `email_verified`, which some providers never send. */
  emailStatus: field.enumeration(['UNKNOWN', 'VERIFIED', 'UNVERIFIED'], 'UNKNOWN'),
  /** From the groups claim. */
  groupIds: field.identifiers(),
  /** Only in the mode `identity`. With the method `oidc`, tenants follow from the stored memberships. */
  tenantIds: field.identifiers(),
  /** The claims that have matched a mapping rule. */
  mappedClaims: field.listOf(claim),
}));
export type PersonValue = Infer<typeof person>;

export const personIntents = {
  REMEMBER: command(0),
  REMEMBERED: event(1),
  DELETE: command(2),
  DELETED: event(3),
  /** Deletes entries whose `signedInAt` is at most that of the command. */
  DELETE_EXPIRED: command(4),
} as const;

/** The query says how far a gateway's copy is; the result says how far the copy is with the result's entries. */
export const peopleQuery = object((field) => ({
  /** The generation changes with the leader and with every deletion. A result of another generation replaces the copy. */
  generation: field.string(''),
  /** The key of the newest change in the copy. */
  lastKey: field.key(NO_KEY),
  entries: field.listOf(person),
  hasMore: field.boolean(false),
}));
export type PeopleQueryValue = Infer<typeof peopleQuery>;

/** Neither is ever written to a log. */
export const peopleQueryIntents = { QUERY: command(0), QUERIED: event(1) } as const;
