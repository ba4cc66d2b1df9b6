/**
 * PERSON and PEOPLE_QUERY (ADR 302): what an OpenID Connect provider has said about a person at the last sign-in. Only partition 1
 * has these records, and no record format shows them.
 */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_3 } from '../schema/since.js';

const claim = object((field) => ({ claimName: field.string(''), claimValue: field.string('') }));

export const person = object((field) => ({
  username: field.string(''),
  /** When the provider issued the token, in epoch milliseconds. */
  signedInAt: field.long(0),
  name: field.string(''),
  email: field.string(''),
  /** The claim `email_verified`, which some providers never send. */
  emailStatus: field.enumeration(['UNKNOWN', 'VERIFIED', 'UNVERIFIED'], 'UNKNOWN'),
  /** The IDs from the token's groups claim. */
  groupIds: field.identifiers(),
  /**
   * The person's tenants. They are stored only in the authentication mode `identity`, or once the person has been marked as
   * having left the organization. Otherwise they are derived from the stored memberships.
   */
  tenantIds: field.identifiers(),
  /** The claims that have matched a mapping rule. */
  mappedClaims: field.listOf(claim),
  /** The time at which the person was marked as having left, or 0. The entry of such a person neither changes nor expires. */
  leftAt: field.long(0, STORED_ONLY_SINCE_1_3),
}));
export type PersonValue = Infer<typeof person>;

export const personIntents = {
  REMEMBER: command(0),
  REMEMBERED: event(1),
  DELETE: command(2),
  DELETED: event(3),
  /** Deletes the people whose last sign-in was no later than the command's `signedInAt`. */
  DELETE_EXPIRED: command(4),
  LEAVE: command(5, STORED_ONLY_SINCE_1_3),
  LEFT: event(6, STORED_ONLY_SINCE_1_3),
  RETURN: command(7, STORED_ONLY_SINCE_1_3),
  RETURNED: event(8, STORED_ONLY_SINCE_1_3),
} as const;

/**
 * The value of PEOPLE_QUERY, with which a gateway updates its cached list of people. The query says which version the gateway
 * has. The response has the entries that have changed since, and the new version.
 */
export const peopleQuery = object((field) => ({
  /**
   * An ID that changes whenever partition 1 gets a new leader or a person is deleted. If the response has a different ID than the
   * query, the gateway replaces its whole cached list instead of updating it.
   */
  generation: field.string(''),
  /** The key of the newest change that the gateway already has in its cached list of people. */
  lastKey: field.key(NO_KEY),
  entries: field.listOf(person),
  hasMore: field.boolean(false),
}));
export type PeopleQueryValue = Infer<typeof peopleQuery>;

/** The intents of PEOPLE_QUERY, which are never written to a log. */
export const peopleQueryIntents = { QUERY: command(0), QUERIED: event(1) } as const;
