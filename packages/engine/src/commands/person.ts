/** PERSON and PEOPLE_QUERY: store, delete and list the people who have signed in at a provider (ADR 302). */
import { NO_KEY, type PeopleQueryValue, type PersonValue, VALUE_TYPES } from '@grevy/protocol';
import { IDENTITY_PAGE_BYTES, MAX_EXPIRED_PEOPLE_PER_COMMAND, MAX_REMEMBERED_PEOPLE } from '../limits.js';
import type { EngineState } from '../state/engine-state.js';
import type { CommandHandler } from './handler.js';

const { value: personValue } = VALUE_TYPES.PERSON;
const IS_FULL = `the directory has reached its limit of ${MAX_REMEMBERED_PEOPLE} people. Shorten grevy.security.people.retention`;

export const rememberPerson: CommandHandler<'PERSON'> = {
  process(processing, { value }) {
    const { people } = processing.state;
    const stored = people.get(value.username);
    const expected = `Expected to remember the person '${value.username}'`;
    if (stored !== undefined && stored.signedInAt > value.signedInAt)
      return processing.rejectAndRespond('ALREADY_EXISTS', `${expected}, but a later sign-in is stored`);
    if (stored !== undefined && stored.leftAt > 0)
      return processing.rejectAndRespond('ALREADY_EXISTS', `${expected}, but that person has left`);
    if (stored === undefined && people.size >= MAX_REMEMBERED_PEOPLE)
      return processing.rejectAndRespond('INVALID_STATE', `${expected}, but ${IS_FULL}`);
    processing.respond('PERSON', 'REMEMBERED', processing.newEvent('PERSON', 'REMEMBERED', value), value);
  },
};

/**
 * Marks a person as having left. This also works for a person without a directory entry, because a group member can get mail
 * without ever having signed in.
 */
export const markAsLeft: CommandHandler<'PERSON'> = {
  process(processing, { value }) {
    const { people } = processing.state;
    const stored = people.get(value.username);
    if (stored === undefined && people.size >= MAX_REMEMBERED_PEOPLE) {
      const reason = `Expected to mark the person '${value.username}' as having left, but ${IS_FULL}`;
      return processing.rejectAndRespond('INVALID_STATE', reason);
    }
    const left = { ...(stored ?? value), tenantIds: value.tenantIds, leftAt: stored?.leftAt || value.leftAt };
    processing.respond('PERSON', 'LEFT', processing.newEvent('PERSON', 'LEFT', left), left);
  },
};

export const markAsReturned: CommandHandler<'PERSON'> = {
  process(processing, { value }) {
    const stored = processing.state.people.get(value.username);
    if (stored === undefined) {
      const reason = `Expected to mark the person '${value.username}' as having returned, but the directory has no entry for this username`;
      return processing.rejectAndRespond('NOT_FOUND', reason);
    }
    const returned = { ...stored, leftAt: 0 };
    processing.respond('PERSON', 'RETURNED', processing.newEvent('PERSON', 'RETURNED', returned), returned);
  },
};

export const deletePerson: CommandHandler<'PERSON'> = {
  process(processing, { value }) {
    if (processing.state.people.get(value.username) === undefined) {
      const reason = `Expected to delete the person '${value.username}' from the directory, but no sign-in at a provider is remembered for this username`;
      return processing.rejectAndRespond('NOT_FOUND', reason);
    }
    processing.respond('PERSON', 'DELETED', processing.newEvent('PERSON', 'DELETED', value), value);
  },
};

export const deleteExpiredPeople: CommandHandler<'PERSON'> = {
  process(processing, { value }) {
    let count = 0;
    for (const { username } of processing.state.people.signedInUntil(value.signedInAt)) {
      processing.newEvent('PERSON', 'DELETED', personValue.create({ username }));
      if (++count === MAX_EXPIRED_PEOPLE_PER_COMMAND) break;
    }
    if (count > 0) processing.respond('PERSON', 'DELETED', NO_KEY, value);
    else processing.rejectAndRespond('NOT_FOUND', 'Expected to delete expired people, but there are none');
  },
};

/**
 * Returns the next page of changed entries in the directory of people, after the change with the key `query.lastKey`.
 * @param leadership identifies the current leader. After a leader change, paging starts over, because the new leader may use the
 * same keys for other changes.
 */
export function queryPeople(
  { people }: EngineState,
  leadership: string,
  query: PeopleQueryValue,
): PeopleQueryValue {
  const generation = `${leadership}/${people.generationKey}`;
  const entries: PersonValue[] = [];
  let lastKey = query.generation === generation ? query.lastKey : NO_KEY;
  let bytes = 0;
  for (const [key, entry] of people.changedAfter(lastKey)) {
    if (bytes >= IDENTITY_PAGE_BYTES) return { generation, lastKey, entries, hasMore: true };
    entries.push(entry);
    lastKey = key;
    bytes += personValue.measureSize(entry);
  }
  return { generation, lastKey, entries, hasMore: false };
}
