/** Lists the users of an OpenID Connect provider that Grevy's directory of people knows, and handles users who have left. */
import type { ListedPeople, Person, SecuritySettings } from '@grevy/api';
import { departurePathOf, PEOPLE_SEARCH_PATH, SECURITY_PATH } from '@grevy/api/identity';
import { limitOf, type ListingOptions, printRows } from '../commands/listing.js';
import { tasks } from '../commands/instances/tasks.js';
import type { RestClient } from '../rest/rest-client.js';
import { UsageFailure } from '../terminal/failure.js';
import { formatDate } from '../terminal/format-date.js';
import { formatText } from '../terminal/format-text.js';
import { type OutputOptions, printResult } from '../terminal/output.js';

export interface PeopleOptions extends ListingOptions {
  readonly search?: string;
  readonly left?: boolean;
}

const FIELDS: readonly (readonly [label: string, textOf: (person: Person) => string])[] = [
  ['Username', ({ username }) => username],
  ['Name', ({ name }) => name ?? ''],
  ['Email', ({ email }) => email ?? ''],
  ['Groups', ({ groupIds }) => groupIds.join(', ')],
  ['Tenants', ({ tenantIds }) => tenantIds.join(', ')],
  ['As of', ({ signInDate }) => formatDate(signInDate)],
  ['Left', ({ departureDate }) => formatDate(departureDate)],
];

export async function hasProvider(rest: RestClient): Promise<boolean> {
  const { method } = await rest.send<SecuritySettings>('GET', SECURITY_PATH);
  return method === 'oidc' || method === 'identity';
}

export async function listPeople(rest: RestClient, options: PeopleOptions): Promise<void> {
  const request = { search: options.search, hasLeft: options.left, limit: limitOf(options.limit) };
  const { items, totalItems } = await rest.send<ListedPeople>('POST', PEOPLE_SEARCH_PATH, request);
  const page = { totalItems, hasMoreTotalItems: false, startCursor: null, endCursor: null };
  const columns = FIELDS.map(([label, cell], index) => ({
    title: label.toUpperCase(),
    cell,
    canBeCut: index > 0,
  }));
  printRows({ items, page }, 'users', columns, options);
}

export async function personNamed(username: string, rest: RestClient): Promise<Person> {
  const [person] = (await rest.send<ListedPeople>('POST', PEOPLE_SEARCH_PATH, { username })).items;
  if (person !== undefined) return person;
  throw new UsageFailure(
    `Nobody whom you may see has the username '${username}'. Find it with: grevy user list --search NAME`,
  );
}

export function formatPerson(person: Person): string {
  return FIELDS.filter(([, textOf]) => textOf(person) !== '')
    .map(([label, textOf]) => `${label}: ${formatText(textOf(person))}`)
    .join('\n');
}

export async function markAsLeft(username: string, rest: RestClient, options: OutputOptions): Promise<void> {
  await rest.send('PUT', departurePathOf(username));
  if (options.json !== true)
    process.stderr.write(
      `The user '${username}' has left, and gets no more mail or tasks. Their open tasks that you may see:\n`,
    );
  await tasks(rest, { ...options, user: username });
}

export async function markAsReturned(
  username: string,
  rest: RestClient,
  options: OutputOptions,
): Promise<void> {
  await rest.send('DELETE', departurePathOf(username));
  printResult(options, `The user '${username}' gets mail and tasks again.`, { username });
}
