/** The screens for users who are not signed in, who may not open the page, or whose session cannot be checked. */
import { isRefusal, SIGN_IN_PROBLEMS } from '@grevy/api/sign-in-problems';
import type { ComponentChildren } from 'preact';
import { OWN_ROOT, SIGN_IN_PAGE, toSignIn } from '../address.js';
import { State } from '../parts/icon.js';
import { texts } from '../texts/texts.js';
import { COMPONENTS, pagesOf, useOwnUser } from './pages.js';
import { PasswordForm } from './password-form.js';
import { signOut } from './sign-out.js';
import { useLacksAdministrator, useWantsPassword } from './signed-in.js';

export function SignIn({ screen, problem }: { screen: string; problem: string | null }) {
  const lacksAdministrator = useLacksAdministrator();
  if (useWantsPassword()) {
    return (
      <Gate title={texts.signIn.title}>
        <p>{texts.signIn.why}</p>
        {lacksAdministrator && (
          <p>
            {texts.signIn.noAdministrator} <code>grevy user create NAME --first-admin</code>.{' '}
            {texts.signIn.lostAdministrator}
          </p>
        )}
        <PasswordForm />
      </Gate>
    );
  }
  // The server normally redirects this URL to the identity provider. If the page is rendered instead, browser sign-in is not
  // configured.
  if (screen === SIGN_IN_PAGE) {
    return (
      <Gate title="Nobody can sign in here yet">
        <p>
          This server requires a token. To let people sign in, set <code>grevy.monitor.signIn.clientId</code>{' '}
          to the client that your sign-in service has for it. With the method <code>oidc</code>, the setting
          is <code>camunda.security.authentication.oidc.clientId</code>.
        </p>
      </Gate>
    );
  }
  const known =
    problem === null ? undefined : (SIGN_IN_PROBLEMS.find((each) => each === problem) ?? 'refused');
  return (
    <Gate title={texts.signIn.title}>
      <p>{texts.signIn.why}</p>
      {known !== undefined && (
        <p class="red" role="alert">
          <State name="cancelled" size={12} label="" /> {texts.signIn.problems[known]}
        </p>
      )}
      <a class="button primary" href={toSignIn()} data-outside ref={(link) => link?.focus()}>
        {texts.signIn.title}
      </a>
      {/* The provider may still have a session for the refused account, with which it would sign the person in again at once. */}
      {known !== undefined && isRefusal(known) && (
        <a class="button" href={toSignIn('other')} data-outside>
          {texts.signIn.otherAccount}
        </a>
      )}
    </Gate>
  );
}

/** The screen for a page that is opened while the identity provider is down. */
export function ProviderOutage() {
  return (
    <Gate title={texts.signIn.outage.title}>
      <p role="status">{texts.signIn.outage.effect}</p>
      <button type="button" onClick={() => void signOut(OWN_ROOT)}>
        {texts.signIn.signOut}
      </button>
    </Gate>
  );
}

/**
 * The screen for signed-in users who may not open this page.
 * @param reason the server's message, which is shown if the denial is not about the permission to open a page
 */
export function NoAccess({ reason }: { reason: string }) {
  const { value, rejection } = useOwnUser();
  if (value === undefined && rejection === undefined) return null;
  const user = value ?? null;
  const hasPermissions = user !== null && user.permissions !== null;
  const pages = hasPermissions ? pagesOf(user) : [];
  const denied = COMPONENTS.find((component) => OWN_ROOT.endsWith(`/${component}`));
  const { deniedPage, noPage, pages: titles } = texts.signIn;
  const denial = denied === undefined || pages.length === 0 ? noPage : deniedPage(titles[denied], denied);
  return (
    <Gate title={texts.signIn.noAccess}>
      <p>{hasPermissions ? denial : reason}</p>
      {pages.length > 0 && (
        <nav aria-label={texts.signIn.otherPages}>
          <p>{texts.signIn.otherPages}:</p>
          {pages.map(({ address, title }, index) => (
            <a key={address} class={index === 0 ? 'button primary' : 'button'} href={address}>
              {title}
            </a>
          ))}
        </nav>
      )}
      <footer>
        {user !== null && <p class="soft">{texts.signIn.signedInAs(user.displayName)}</p>}
        <button type="button" onClick={() => void signOut(OWN_ROOT)}>
          {texts.signIn.signOut}
        </button>
      </footer>
    </Gate>
  );
}

export function Gate({ title, children }: { title: string; children: ComponentChildren }) {
  return (
    <main class="gate">
      <h1>{title}</h1>
      {children}
    </main>
  );
}
