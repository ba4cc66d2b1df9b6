/** Lists and shows the users of an OpenID Connect provider, with the data that Grevy stored at their last sign-in. */
import type { Person } from '@grevy/api';
import { hasSignedIn } from '@grevy/api/identity';
import { useState } from 'preact/hooks';
import { numberText } from '../format/numbers.js';
import { timeText } from '../format/times.js';
import { Field } from '../parts/field.js';
import { toIdentity } from './address.js';
import { searchPeople, useIdentityData } from './identity-data.js';
import { type Column, Loaded, Table } from './parts.js';

const NAME: Column<Person> = {
  title: 'Name',
  cell: (person) => (
    <>
      <a class="link" href={toIdentity({ type: 'USER', id: person.username })}>
        <bdi>{person.name ?? person.username}</bdi>
      </a>
      {person.departureDate !== null && <span class="soft"> · has left</span>}
      {!hasSignedIn(person) && <span class="soft"> · unknown username</span>}
    </>
  ),
};

const FIELDS: readonly Column<Person>[] = [
  { title: 'Email', cell: ({ email }) => email },
  { title: 'Groups', cell: ({ groupIds }) => groupIds.join(', ') },
  { title: 'As of', cell: ({ signInDate }) => signInDate && timeText(signInDate) },
];

export function PeopleList() {
  const [text, setText] = useState('');
  const search = text.trim();
  const people = useIdentityData(`people ${search}`, (signal) => searchPeople({ search }, signal));
  return (
    <>
      <div class="lookup">
        <Field label="Name or username" value={text} onChange={setText} />
      </div>
      <Loaded query={people}>
        {({ items, totalItems }) => (
          <>
            <Table
              rows={items}
              columns={[NAME, ...FIELDS]}
              textOf={({ username }) => username}
              hasFilter={false}
              whenEmpty="Nobody was found. People appear here after their first sign-in."
            />
            {totalItems > items.length && (
              <p class="nothing">{numberText(totalItems - items.length)} more. Type a part of the name.</p>
            )}
          </>
        )}
      </Loaded>
      {search !== '' && (
        <p class="nothing">
          <a class="link" href={toIdentity({ type: 'USER', id: search })}>
            Show the permissions of the username ‘{search}’
          </a>
        </p>
      )}
    </>
  );
}

export function usePerson(username: string | undefined): Person | undefined {
  return useIdentityData(username, (signal) => searchPeople({ username }, signal)).value?.items[0];
}

export function PersonFields({ person }: { person: Person }) {
  const { username, departureDate } = person;
  const fields = [
    { title: 'Username', value: username },
    ...FIELDS.map(({ title, cell }) => ({ title, value: cell(person) })),
    { title: 'Has left', value: departureDate && timeText(departureDate) },
  ];
  return (
    <>
      {!hasSignedIn(person) && (
        <p class="note">
          Nobody is known to have signed in with this username. If it is a person’s name or e-mail address,
          what is granted here does not reach them.
        </p>
      )}
      <dl class="fields">
        {fields
          .filter(({ value }) => value)
          .map(({ title, value }) => (
            <div key={title}>
              <dt>{title}</dt>
              <dd>
                <bdi>{value}</bdi>
              </dd>
            </div>
          ))}
      </dl>
    </>
  );
}
