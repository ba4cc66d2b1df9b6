/** Shows who has which ready role (a predefined set of authorizations), and for which processes. */
import type { HeldReadyRole } from '@grevy/api';
import {
  formatIdentity,
  formatScopes,
  type Identity,
  INCOMPLETE_ROLE,
  isSameIdentity,
  ownerOfRole,
  READY_ROLE_IDS,
  READY_ROLES,
  READY_ROLES_PATH,
} from '@grevy/api/identity';
import { openDialog } from '../parts/stage.js';
import { WriteButton } from '../parts/write-button.js';
import { get } from '../server/request.js';
import { useIdentityData } from './identity-data.js';
import { type Column, IdentityLink, Loaded, Page, Section, Table } from './parts.js';
import { GRANTS, GrantRoleDialog, REVOKES, RevokeRoleDialog } from './ready-role-dialogs.js';
import { useStoredName } from './stored-names.js';
import { capitalized } from './words.js';

export function ReadyRolesPage() {
  const all = useIdentityData(READY_ROLES_PATH, (signal) =>
    get<{ readonly items: readonly HeldReadyRole[] }>(READY_ROLES_PATH, signal),
  );
  return (
    <Page title="Ready roles" note="A ready role grants all the authorizations that one kind of work needs.">
      <Loaded query={all}>
        {({ items }) =>
          READY_ROLE_IDS.map((role) => (
            <Section
              key={role}
              title={READY_ROLES[role].name}
              action={
                <WriteButton
                  needs={GRANTS}
                  aria-label={`Grant the ready role ${role}`}
                  onClick={() => openDialog(<GrantRoleDialog role={role} />)}
                >
                  Grant…
                </WriteButton>
              }
            >
              <p class="summary">{READY_ROLES[role].summary}</p>
              <ReadyRoleTable
                rows={items.filter((each) => each.role === role)}
                whenEmpty="Nobody has this role."
              />
            </Section>
          ))
        }
      </Loaded>
    </Page>
  );
}

interface ReadyRoleTableProps {
  readonly rows: readonly HeldReadyRole[];
  /**
   * The user, group or other identity whose page shows the table. A role that is only inherited, for example from a group, cannot
   * be revoked here, but only on that group's page.
   */
  readonly of?: Identity;
  readonly whenEmpty: string;
}

const SCOPES: Column<HeldReadyRole> = {
  title: 'For',
  cell: ({ scopes, isComplete }) => (
    <>
      {capitalized(formatScopes(scopes))}
      {!isComplete && <p class="incomplete">{INCOMPLETE_ROLE}</p>}
    </>
  ),
};

export function ReadyRoleTable({ rows, of, whenEmpty }: ReadyRoleTableProps) {
  const nameOf = useStoredName();
  const isInherited = (row: HeldReadyRole) => of !== undefined && !isSameIdentity(ownerOfRole(row), of);
  const ownerOf = (row: HeldReadyRole) => <IdentityLink identity={ownerOfRole(row)} />;
  const columns: readonly Column<HeldReadyRole>[] = [
    of === undefined
      ? { title: 'Who', cell: ownerOf }
      : { title: 'Ready role', cell: ({ role }) => (role in READY_ROLES ? READY_ROLES[role].name : role) },
    SCOPES,
    ...(rows.some(isInherited)
      ? [{ title: 'Through', cell: (row: HeldReadyRole) => isInherited(row) && ownerOf(row) }]
      : []),
  ];
  const action = (row: HeldReadyRole) =>
    !isInherited(row) && (
      <WriteButton
        class="link"
        needs={REVOKES}
        aria-label={`Revoke the ready role ${row.role} from the ${formatIdentity(ownerOfRole(row))}`}
        onClick={() => openDialog(<RevokeRoleDialog held={row} />)}
      >
        Revoke…
      </WriteButton>
    );
  const textOf = (row: HeldReadyRole) =>
    [row.role, formatIdentity(ownerOfRole(row)), nameOf(ownerOfRole(row)), formatScopes(row.scopes)].join(
      ' ',
    );
  return <Table rows={rows} columns={columns} textOf={textOf} action={action} whenEmpty={whenEmpty} />;
}
