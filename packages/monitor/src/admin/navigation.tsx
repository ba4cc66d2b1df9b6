/** The navigation of the admin page. It links only to the screens and other pages that the user may open. */
import type { SignedInUser } from '@grevy/api';
import { IDENTITY_KINDS, STORED_TYPES } from '@grevy/api/identity';
import { Disclosure } from '../parts/disclosure.js';
import { pagesOf } from '../sign-in/pages.js';
import { missingPermissionOf, type Needs } from '../sign-in/permissions.js';
import { ADMIN, AUTHORIZATIONS, READY_ROLES_SCREEN } from './address.js';
import { titleOf } from './words.js';

interface Screen {
  /** The screen's path segment in the URL. */
  readonly name: string;
  readonly title: string;
  readonly needs: Needs;
}

const READS_AUTHORIZATIONS: Needs = [['AUTHORIZATION', 'READ', '*']];

/** All screens of the admin page. The page opens on the first screen that the user may use. */
export const SCREENS: readonly Screen[] = [
  { name: READY_ROLES_SCREEN, title: 'Ready roles', needs: READS_AUTHORIZATIONS },
  ...STORED_TYPES.map((type): Screen => ({
    name: IDENTITY_KINDS[type].plural,
    title: titleOf(type),
    needs: [[type, 'READ']],
  })),
  { name: AUTHORIZATIONS, title: 'Authorizations', needs: [['AUTHORIZATION', 'READ']] },
];

export function usableScreens(user: SignedInUser | null): readonly Screen[] {
  return SCREENS.filter(({ needs }) => missingPermissionOf(user, needs) === undefined);
}

export function Screens({ user, current }: { user: SignedInUser | null; current: string }) {
  return (
    <>
      <Disclosure key={current} label="Menu" icon="menu" />
      <nav aria-label="Screens">
        {usableScreens(user).map(({ name, title }) => (
          <a key={name} href={`${ADMIN}/${name}`} aria-current={name === current ? 'page' : undefined}>
            {title}
          </a>
        ))}
      </nav>
    </>
  );
}

export function PageLinks({ user }: { user: SignedInUser | null }) {
  return (
    <>
      {pagesOf(user).map(({ component, address, title }) => (
        <a
          key={component}
          class="application"
          href={address}
          aria-current={component === 'admin' ? 'true' : undefined}
        >
          {title}
        </a>
      ))}
    </>
  );
}
