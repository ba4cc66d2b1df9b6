/** The setting `grevy.security.readyRoles` (spec 32 §5). */
import { ConfigurationError, type Configuration } from '@grevy/configuration';
import { type RequestedReadyRole, violationsOfReadyRole } from '@grevy/gateway';
import { OWNER_TYPES } from '@grevy/protocol';
import {
  type Entry,
  type Field,
  MEMBER_FIELDS,
  READY_ROLES,
  readyRoleEntries,
} from './initialization-entries.js';

/**
 * Returns one ready role for each owner that an entry names.
 * @throws ConfigurationError if an entry is invalid
 */
export function readyRolesOf(configuration: Configuration): readonly RequestedReadyRole[] {
  const entries = readyRoleEntries(configuration);
  const problems = new Set([
    ...entries.unknownNames.map(
      (name) => `${READY_ROLES}.${name} is about security and is not known. Is it misspelled?`,
    ),
    ...entries
      .of('ready-roles')
      .flatMap((entry) => violationsOf(entry).map((each) => `${READY_ROLES}.${entry.label}: ${each}.`)),
  ]);
  if (problems.size > 0) throw new ConfigurationError([...problems]);
  return entries.of('ready-roles').flatMap(requestsOf);
}

function violationsOf(entry: Entry): readonly string[] {
  const requests = requestsOf(entry);
  if (requests.length === 0) return [`Name who gets the role in ${Object.values(MEMBER_FIELDS).join(', ')}`];
  return requests.flatMap((request) => [...violationsOfReadyRole(request)]);
}

function requestsOf(entry: Entry): readonly RequestedReadyRole[] {
  const listOf = (field: Field) => (entry.has(field) ? entry.items(field) : undefined);
  return OWNER_TYPES.flatMap((ownerType) =>
    entry.items(MEMBER_FIELDS[ownerType]).map((ownerId) => ({
      role: entry.text('role'),
      ownerType,
      ownerId,
      processes: listOf('processes'),
      decisions: listOf('decisions'),
      messages: listOf('messages'),
    })),
  );
}
