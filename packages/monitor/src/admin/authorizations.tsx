/** The page and the table that list authorizations: who has which permissions on which resources. */
import type { AuthorizationResult } from '@grevy/api';
import {
  formatIdentity,
  formatPermissions,
  formatResource,
  grantOf,
  type Identity,
  isBuiltInAuthorization,
  isSameIdentity,
} from '@grevy/api/identity';
import { openDialog } from '../parts/stage.js';
import { WriteButton } from '../parts/write-button.js';
import { ChangeGrantDialog, GrantDialog } from './grant-dialog.js';
import { searchAll, useIdentityData } from './identity-data.js';
import { type Column, IdentityLink, Loaded, Page, Table } from './parts.js';
import { GRANTS } from './ready-role-dialogs.js';
import { useStoredName } from './stored-names.js';
import { capitalized } from './words.js';

const SEARCH = '/authorizations/search';

export function AuthorizationsPage() {
  const all = useIdentityData(SEARCH, (signal) => searchAll<AuthorizationResult>(SEARCH, signal));
  const grant = (
    <WriteButton class="primary" needs={GRANTS} onClick={() => openDialog(<GrantDialog />)}>
      Grant…
    </WriteButton>
  );
  return (
    <Page
      title="Authorizations"
      note="What a built-in role may do from the start is shown on its own page."
      actions={grant}
    >
      <Loaded query={all}>
        {(rows) => (
          <AuthorizationTable
            rows={rows.filter((row) => !isBuiltInAuthorization(row))}
            whenEmpty="There are no further authorizations that you may see."
          />
        )}
      </Loaded>
    </Page>
  );
}

interface AuthorizationTableProps {
  readonly rows: readonly AuthorizationResult[];
  /** The identity whose page shows the table. Authorizations that it inherits can only be changed on their owner's page. */
  readonly of?: Identity;
  readonly whenEmpty: string;
}

const resourceOf = (row: AuthorizationResult) => formatResource(row.resourceType, grantOf(row).resource);
const permissionsOf = (row: AuthorizationResult) => formatPermissions(row.resourceType, row.permissionTypes);

const GRANT_COLUMNS: readonly Column<AuthorizationResult>[] = [
  { title: 'On', cell: (row) => <span title={row.resourceType}>{capitalized(resourceOf(row))}</span> },
  { title: 'May', cell: (row) => <span title={row.permissionTypes.join(', ')}>{permissionsOf(row)}</span> },
];

export function AuthorizationTable({ rows, of, whenEmpty }: AuthorizationTableProps) {
  const nameOf = useStoredName();
  const isInherited = (row: AuthorizationResult) =>
    of !== undefined && !isSameIdentity(grantOf(row).owner, of);
  const ownerOf = (row: AuthorizationResult) => <IdentityLink identity={grantOf(row).owner} />;
  const columns: readonly Column<AuthorizationResult>[] = [
    ...(of === undefined ? [{ title: 'Who', cell: ownerOf }] : []),
    ...GRANT_COLUMNS,
    ...(rows.some(isInherited)
      ? [{ title: 'Through', cell: (row: AuthorizationResult) => isInherited(row) && ownerOf(row) }]
      : []),
  ];
  const action = (row: AuthorizationResult) => {
    if (isInherited(row)) return null;
    if (isBuiltInAuthorization(row)) return <span class="soft">built in</span>;
    return (
      <WriteButton
        class="link"
        needs={[
          {
            anyOf: [
              ['AUTHORIZATION', 'UPDATE', '*'],
              ['AUTHORIZATION', 'DELETE', '*'],
            ],
          },
        ]}
        aria-label={`Change the permissions of the ${formatIdentity(grantOf(row).owner)} on ${resourceOf(row)}`}
        onClick={() => openDialog(<ChangeGrantDialog authorization={row} />)}
      >
        Change…
      </WriteButton>
    );
  };
  const textOf = (row: AuthorizationResult) =>
    [
      formatIdentity(grantOf(row).owner),
      nameOf(grantOf(row).owner),
      resourceOf(row),
      permissionsOf(row),
      row.resourceType,
      ...row.permissionTypes,
      row.authorizationKey,
    ].join(' ');
  return <Table rows={rows} columns={columns} textOf={textOf} action={action} whenEmpty={whenEmpty} />;
}
