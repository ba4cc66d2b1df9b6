/** The links of the task list's top bar. Each is shown only to those who can use its page. */
import type { SignedInUser } from '@grevy/api';
import { ROOT } from '../address.js';
import { BASE_PATH } from '../base-path.js';
import { may } from '../sign-in/permissions.js';
import { texts } from '../texts/texts.js';
import { REQUESTS, START, TASKLIST, WORKLOAD } from './address.js';
import { maySeeWorkload } from './permissions.js';

/** The signed-in user, or null on a server without sign-in. */
type User = SignedInUser | null;

export function mayStart(user: User): boolean {
  return user?.role !== 'viewer' && may(user, ['PROCESS_DEFINITION', 'CREATE_PROCESS_INSTANCE']);
}

/**
 * Whether the user may read any tasks. Every READ permission on `USER_TASK` counts, because it is usually granted by property,
 * such as `assignee`, and not by ID.
 */
export function mayReadTasks(user: User): boolean {
  return (
    may(user, ['PROCESS_DEFINITION', 'READ_USER_TASK']) ||
    user?.permissions?.some((each) => each.resourceType === 'USER_TASK' && each.permissionType === 'READ') ===
      true
  );
}

/**
 * Shows the links to the task list's screens.
 * @param current the URL of the open screen, which is listed even if the user may not use it
 */
export function Navigation({ user, current }: { user: User; current: string }) {
  const screens: readonly (readonly [address: string, title: string, isUsable: boolean])[] = [
    [TASKLIST, texts.inbox.title, mayReadTasks(user)],
    [WORKLOAD, texts.workload.title, maySeeWorkload(user)],
    [START, texts.navigation.start, mayStart(user)],
    [REQUESTS, texts.requests.title, mayStart(user)],
  ];
  return (
    <nav aria-label={texts.inbox.screens}>
      {screens
        .filter(([address, , isUsable]) => isUsable || address === current)
        .map(([address, title]) => (
          <a key={address} href={address} aria-current={address === current ? 'page' : undefined}>
            {title}
          </a>
        ))}
    </nav>
  );
}

export function OtherApplications({ user }: { user: User }) {
  const mayOpen = (component: string) => may(user, ['COMPONENT', 'ACCESS', component]);
  // If the server does not check permissions, the role decides who may open the admin page. `identity` is the older name of
  // `admin`.
  const mayOpenAdmin =
    user?.permissions === null ? user.role === 'admin' : mayOpen('admin') || mayOpen('identity');
  return (
    <>
      {mayOpen('operate') && (
        <a class="application" href={ROOT}>
          {texts.navigation.monitor}
        </a>
      )}
      {mayOpenAdmin && (
        <a class="application" href={`${BASE_PATH}/admin`}>
          {texts.navigation.admin}
        </a>
      )}
    </>
  );
}
