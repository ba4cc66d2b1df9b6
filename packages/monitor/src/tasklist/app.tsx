/** Which screen of the task list an address shows, and the places of dialogs and notices. */
import { Fragment } from 'preact';
import { useEffect } from 'preact/hooks';
import { onLeave, useAddress } from '../address.js';
import { useHealth } from '../frame/health.js';
import { NoticeBar } from '../parts/notice.js';
import { closeDialog, openDialog, useShown } from '../parts/stage.js';
import { Logo, ThemeAndHelp, UserButton } from '../parts/top-bar-parts.js';
import { CanWrite } from '../parts/write-button.js';
import { CurrentUser } from '../sign-in/permissions.js';
import { NoAccess, SignIn } from '../sign-in/sign-in.js';
import { useSignedOut } from '../sign-in/signed-in.js';
import { texts } from '../texts/texts.js';
import { PROCESSES, TASKLIST, toProcesses } from './address.js';
import { InboxPage } from './inbox.js';
import { showKeys } from './keyboard.js';
import { AskName, PersonDialog, usePerson } from './person.js';
import { StartPage } from './start.js';

export function App() {
  const { path, query } = useAddress();
  const { dialog, notice, number } = useShown();
  const health = useHealth();
  const isSignedOut = useSignedOut();
  const person = usePerson();
  useEffect(() => {
    document.title = `${texts.inbox.title} · Grevy`;
    onLeave(closeDialog);
  }, []);
  if (isSignedOut) return <SignIn screen="" problem={query.get('sign-in')} />;
  if (health.rejection !== undefined) return <NoAccess reason={health.rejection} />;
  if (person === 'loading') return null;
  if (person === 'unknown') return <AskName />;
  const [first, definitionKey] = path;
  const isStart = first === PROCESSES;
  return (
    <CanWrite.Provider value={health.canWrite}>
      <header class="top">
        <a class="brand" href={TASKLIST} aria-label="Grevy">
          <Logo />
          <b>Grevy</b>
        </a>
        <nav aria-label={texts.inbox.screens}>
          <a href={TASKLIST} aria-current={isStart ? undefined : 'page'}>
            {texts.inbox.title}
          </a>
          <a href={toProcesses()} aria-current={isStart ? 'page' : undefined}>
            {texts.start.title}
          </a>
        </nav>
        <div class="top-end">
          <UserButton name={person.username} onClick={() => openDialog(<PersonDialog person={person} />)} />
          <ThemeAndHelp onHelp={showKeys} />
        </div>
      </header>
      {health.state === 'lost' && (
        <p class="banner b-idle" role="status">
          {texts.inbox.offline}
        </p>
      )}
      <CurrentUser.Provider value={person.user ?? null}>
        <div class="work">
          {isStart ? (
            <StartPage username={person.username} definitionKey={definitionKey} />
          ) : (
            <InboxPage person={person} taskKey={first} query={query} />
          )}
          {dialog !== null && <Fragment key={number}>{dialog}</Fragment>}
        </div>
      </CurrentUser.Provider>
      {notice !== undefined && <NoticeBar key={notice.text} notice={notice} />}
    </CanWrite.Provider>
  );
}
