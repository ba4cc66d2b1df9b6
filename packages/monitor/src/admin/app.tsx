/** The root component of the admin page. It renders the screen that the URL selects, and the open dialog and notice. */
import type { SecuritySettings } from '@grevy/api';
import { IDENTITY_KINDS, STORED_TYPES, whyPermissionsAreUnchecked } from '@grevy/api/identity';
import { Fragment } from 'preact';
import { useEffect } from 'preact/hooks';
import { onLeave, useAddress } from '../address.js';
import { useHealth } from '../frame/health.js';
import { formatMissingPermission, formatProviderOutage } from '../format/rejections.js';
import { Dialog } from '../parts/dialog.js';
import { State } from '../parts/icon.js';
import { NoticeBar } from '../parts/notice.js';
import { closeDialog, openDialog, useShown } from '../parts/stage.js';
import { Logo, ThemeAndHelp, UserButton } from '../parts/top-bar-parts.js';
import { CanWrite } from '../parts/write-button.js';
import { Account } from '../sign-in/account.js';
import { CurrentUser, useMissingPermission } from '../sign-in/permissions.js';
import { NoAccess, ProviderOutage, SignIn } from '../sign-in/sign-in.js';
import { useSignedOut } from '../sign-in/signed-in.js';
import { ADMIN, AUTHORIZATIONS, READY_ROLES_SCREEN } from './address.js';
import { AuthorizationsPage } from './authorizations.js';
import { useSecurity } from './identity-data.js';
import { IdentityList } from './identity-list.js';
import { IdentityPage } from './identity-page.js';
import { PageLinks, Screens, SCREENS, usableScreens } from './navigation.js';
import { Page } from './parts.js';
import { ReadyRolesPage } from './ready-roles.js';
import { StoredNames } from './stored-names.js';

export function App() {
  const { path, query } = useAddress();
  const { dialog, notice, number } = useShown();
  const health = useHealth();
  const isSignedOut = useSignedOut();
  const { value: security, rejection } = useSecurity();
  useEffect(() => onLeave(closeDialog), []);
  if (isSignedOut) return <SignIn screen="" problem={query.get('sign-in')} />;
  if (rejection?.status === 403) return <NoAccess reason={rejection.message} />;
  if (health.isProviderDown && health.response === undefined) return <ProviderOutage />;
  const isUserKnown = health.response !== undefined;
  const user = health.response?.user ?? null;
  const [screen = usableScreens(user)[0]?.name ?? IDENTITY_KINDS.USER.plural, id] = path;
  const isLost = health.state === 'lost';
  const lostText = health.isProviderDown
    ? formatProviderOutage()
    : 'No connection to the server. Trying again.';
  const warning = isLost
    ? lostText
    : (rejection?.message ?? (security && whyPermissionsAreUnchecked(security)));
  return (
    <CanWrite.Provider value={health.canWrite}>
      <CurrentUser.Provider value={user}>
        <header class="top">
          <a class="brand" href={ADMIN}>
            <Logo />
            <b>Grevy</b>
          </a>
          {isUserKnown && <Screens user={user} current={screen} />}
          <div class="top-end">
            {isUserKnown && <PageLinks user={user} />}
            {user !== null && (
              <UserButton name={user.displayName} onClick={() => openDialog(<Account user={user} />)} />
            )}
            <ThemeAndHelp onHelp={() => openDialog(<Help />)} />
          </div>
        </header>
        {warning !== undefined && (
          <div class="banner b-idle" role="status">
            <State name="idle" size={14} label="" />
            <p>{warning}</p>
          </div>
        )}
        <div class="work">
          {security !== undefined && isUserKnown && (
            <StoredNames security={security}>
              <Screen key={path.join('/')} screen={screen} id={id} security={security} />
            </StoredNames>
          )}
          {dialog !== null && <Fragment key={number}>{dialog}</Fragment>}
        </div>
        {notice !== undefined && <NoticeBar key={notice.text} notice={notice} />}
      </CurrentUser.Provider>
    </CanWrite.Provider>
  );
}

function Screen({
  screen,
  id,
  security,
}: {
  screen: string;
  id: string | undefined;
  security: SecuritySettings;
}) {
  const listed = id === undefined ? SCREENS.find(({ name }) => name === screen) : undefined;
  const missing = useMissingPermission(...(listed?.needs ?? []));
  if (listed !== undefined && missing !== undefined) {
    return (
      <Page title={listed.title}>
        <p class="nothing">{formatMissingPermission(missing)}</p>
      </Page>
    );
  }
  if (screen === READY_ROLES_SCREEN) return <ReadyRolesPage />;
  if (screen === AUTHORIZATIONS) return <AuthorizationsPage />;
  if (screen === IDENTITY_KINDS.CLIENT.plural && id !== undefined)
    return <IdentityPage identity={{ type: 'CLIENT', id }} security={security} />;
  const type = STORED_TYPES.find((each) => IDENTITY_KINDS[each].plural === screen);
  if (type === undefined || id === undefined)
    return <IdentityList type={type ?? 'USER'} security={security} />;
  return <IdentityPage identity={{ type, id }} security={security} />;
}

function Help() {
  return (
    <Dialog title="How access works">
      <ul class="plain">
        <li>Nothing is allowed unless an authorization grants it.</li>
        <li>A ready role grants all the authorizations that one kind of work needs.</li>
        <li>A user has their own authorizations, those of their groups, and those of the roles of both.</li>
        <li>A client is a program with a token. It is not stored: add its ID as a member or an owner.</li>
        <li>A mapping rule stands for everyone whose token has a certain claim.</li>
        <li>A tenant separates processes and their instances. Only its members see them.</li>
        <li>Each web page needs a permission of its own.</li>
      </ul>
    </Dialog>
  );
}
