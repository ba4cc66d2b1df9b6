/** The screen that lists all users, groups, roles, tenants or mapping rules. */
import type { SecuritySettings } from '@grevy/api';
import {
  IDENTITY_KINDS,
  type IdentityItem,
  idOf,
  isBuiltIn,
  pluralOf,
  searchPathOf,
  type StoredType,
} from '@grevy/api/identity';
import { openDialog } from '../parts/stage.js';
import { WriteButton } from '../parts/write-button.js';
import { toIdentity } from './address.js';
import { EditDialog } from './edit-dialog.js';
import { searchAll, useIdentityData } from './identity-data.js';
import { Loaded, Page, Table } from './parts.js';
import { PeopleList } from './people.js';
import { isExternal, noteOn, titleOf } from './words.js';

export function IdentityList({ type, security }: { type: StoredType; security: SecuritySettings }) {
  const { noun, id, fields } = IDENTITY_KINDS[type];
  const isStored = !isExternal(type, security);
  const path = searchPathOf(type);
  const items = useIdentityData(isStored ? path : undefined, (signal) =>
    searchAll<IdentityItem>(path, signal),
  );
  const identityOf = (item: IdentityItem) => ({ type, id: idOf(type, item) });
  const columns = [
    {
      title: id.label,
      cell: (item: IdentityItem) => (
        <>
          <a class="link" href={toIdentity(identityOf(item))}>
            <bdi>{idOf(type, item)}</bdi>
          </a>
          {isBuiltIn(identityOf(item)) && <span class="soft"> · built in</span>}
        </>
      ),
    },
    ...fields.map(({ name, label }) => ({
      title: label,
      cell: (item: IdentityItem) => item[name] && <bdi>{item[name]}</bdi>,
    })),
  ];
  const create = (
    <WriteButton
      class="primary"
      needs={[[type, 'CREATE']]}
      onClick={() => openDialog(<EditDialog type={type} security={security} />)}
    >
      New {noun}…
    </WriteButton>
  );
  return (
    <Page title={titleOf(type)} note={noteOn(type, security)} actions={isStored && create}>
      {isStored ? (
        <Loaded query={items}>
          {(rows) => (
            <Table
              rows={rows}
              columns={columns}
              textOf={(item) => Object.values(item).join(' ')}
              whenEmpty={`There are no ${pluralOf(type)}${security.checksPermissions ? ' that you may see' : ''}.`}
            />
          )}
        </Loaded>
      ) : (
        <PeopleList />
      )}
    </Page>
  );
}
