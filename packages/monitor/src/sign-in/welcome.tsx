/**
 * The entry point of the welcome page, to which `/` redirects if the server checks permissions. It signs the user in, and opens
 * the first page that they may use.
 */
import { useEffect } from 'preact/hooks';
import { useAddress } from '../address.js';
import { renderPage } from '../frame/render-page.js';
import { startLanguage } from '../tasklist/language.js';
import { texts } from '../texts/texts.js';
import { startTheme } from '../theme.js';
import { pagesOf, useOwnUser } from './pages.js';
import { Gate, NoAccess, SignIn } from './sign-in.js';
import { useSignedOut } from './signed-in.js';

function Welcome() {
  const { query } = useAddress();
  const isSignedOut = useSignedOut();
  const { value: user, rejection } = useOwnUser();
  const first = user === undefined ? undefined : pagesOf(user)[0];
  useEffect(() => {
    if (first !== undefined) location.replace(first.address);
  }, [first?.address]);
  if (isSignedOut) return <SignIn screen="" problem={query.get('sign-in')} />;
  if (rejection !== undefined) {
    return (
      <Gate title={texts.signIn.title}>
        <p role="alert">{rejection.message}</p>
      </Gate>
    );
  }
  return user !== undefined && first === undefined ? <NoAccess reason="" /> : null;
}

startTheme();
startLanguage();
renderPage(<Welcome />);
