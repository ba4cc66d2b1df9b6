/** The three web pages (monitor, task list and admin page), and which of them a user may open. */
import type { ServerHealth, SignedInUser } from '@grevy/api';
import { BASE_PATH } from '../base-path.js';
import { isProviderOutage, problemOf, Rejection } from '../server/request.js';
import { never, type QueryState, useQuery } from '../server/use-query.js';
import { texts } from '../texts/texts.js';
import { may } from './permissions.js';
import { noteSignInOf } from './signed-in.js';

/**
 * The IDs of the pages as `COMPONENT` resources, which are also their URL paths. A user who may open several pages is sent to the
 * first.
 */
export const COMPONENTS = ['operate', 'tasklist', 'admin'] as const;

export const WELCOME = `${BASE_PATH}/welcome`;

export interface Page {
  readonly component: (typeof COMPONENTS)[number];
  readonly address: string;
  readonly title: string;
}

export function pagesOf(user: SignedInUser | null): readonly Page[] {
  const mayOpen = (component: string) => may(user, ['COMPONENT', 'ACCESS', component]);
  // `identity` is the older name of `admin`.
  return COMPONENTS.filter((each) => mayOpen(each) || (each === 'admin' && mayOpen('identity'))).map(
    (component) => ({
      component,
      address: `${BASE_PATH}/${component}`,
      title: texts.signIn.pages[component],
    }),
  );
}

/**
 * Loads the server's health, which includes the signed-in user. The request is sent on behalf of the welcome page, which
 * everybody may open, so it succeeds even if the user may not open the current page.
 */
async function askHealth(signal: AbortSignal): Promise<ServerHealth> {
  const response = await fetch(`${BASE_PATH}/v2/grevy/health`, {
    headers: { 'grevy-page': 'welcome' },
    signal,
  });
  noteSignInOf(response);
  if (response.ok) return (await response.json()) as ServerHealth;
  const rejection = new Rejection(response.status, problemOf(await response.text()).detail ?? '');
  const { unreachable, unavailable } = texts.signIn.problems;
  throw new Rejection(response.status, isProviderOutage(rejection) ? unreachable : unavailable);
}

export function useOwnUser(): QueryState<SignedInUser | null> {
  return useQuery('own user', async (signal) => (await askHealth(signal)).user, never);
}

/**
 * Returns undefined if a new password is long enough, and otherwise the hint to show. The hint is an empty string while nothing
 * is typed or the minimum length is still loading.
 */
export function usePasswordProblem(password: string): string | undefined {
  const { value: health, rejection } = useQuery('password length', askHealth, never);
  if (password === '') return '';
  if (health === undefined) return rejection === undefined ? '' : rejection.message;
  const { minPasswordLength } = health;
  return Array.from(password).length < minPasswordLength
    ? texts.signIn.newPassword.tooShort(minPasswordLength)
    : undefined;
}
