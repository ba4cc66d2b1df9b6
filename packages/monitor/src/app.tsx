/** Which screen an address shows, and the places of dialogs and notices. */
import { Fragment } from 'preact';
import { useEffect } from 'preact/hooks';
import { onLeave, useAddress } from './address.js';
import { Cluster } from './cluster/cluster.js';
import { DecisionPage } from './decisions/decision.js';
import { Decisions } from './decisions/decisions.js';
import { Banner } from './frame/banner.js';
import { useHealth } from './frame/health.js';
import { TopBar } from './frame/top-bar.js';
import { Home } from './home/home.js';
import { InstancePage } from './instance/instance.js';
import { Instances } from './instances/instances.js';
import { Messages } from './messages/messages.js';
import { OperationPage } from './operations/operation.js';
import { Operations } from './operations/operations.js';
import { NoticeBar, PendingBar } from './parts/notice.js';
import { closeDialog, useShown } from './parts/stage.js';
import { CanWrite } from './parts/write-button.js';
import { PerformancePage } from './performance/performance-page.js';
import { Process } from './process/process.js';
import { CurrentUser } from './sign-in/permissions.js';
import { NoAccess, SignIn } from './sign-in/sign-in.js';
import { useSignedOut } from './sign-in/signed-in.js';

export function App() {
  const { path, query } = useAddress();
  const { dialog, notice, pending, number } = useShown();
  const health = useHealth();
  const isSignedOut = useSignedOut();
  // A dialog belongs to the page that opened it.
  useEffect(() => onLeave(closeDialog), []);
  const [screen = '', key] = path;
  useEffect(() => {
    document.title = titleOf(screen, key ?? query.get('process') ?? undefined);
  });
  if (isSignedOut) return <SignIn screen={screen} problem={query.get('sign-in')} />;
  if (health.rejection !== undefined) return <NoAccess reason={health.rejection} />;
  const isOfProcess = screen === 'performance' || (screen === 'processes' && query.has('process'));
  return (
    <CanWrite.Provider value={health.canWrite}>
      <CurrentUser.Provider value={health.response?.user ?? null}>
        <TopBar screen={isOfProcess ? '' : screen} health={health} />
        <Banner health={health} />
        <div class="work">
          <Screen screen={screen} id={key} query={query} />
          {dialog !== null && <Fragment key={number}>{dialog}</Fragment>}
        </div>
        {pending !== undefined && <PendingBar key={pending.number} action={pending} />}
        {notice !== undefined && <NoticeBar key={notice.text} notice={notice} />}
      </CurrentUser.Provider>
    </CanWrite.Provider>
  );
}

function Screen({ screen, id, query }: { screen: string; id: string | undefined; query: URLSearchParams }) {
  const process = query.get('process');
  if (screen === 'processes' && id !== undefined)
    return <InstancePage key={id} instanceKey={id} query={query} />;
  if (screen === 'processes' && process !== null) {
    return <Process key={process} processDefinitionId={process} query={query} />;
  }
  if (screen === 'processes') return <Instances query={query} />;
  if (screen === 'decisions')
    return id === undefined ? <Decisions query={query} /> : <DecisionPage key={id} evaluationKey={id} />;
  if (screen === 'messages') return <Messages query={query} />;
  if (screen === 'performance') return <PerformancePage query={query} />;
  if (screen === 'operations')
    return id === undefined ? <Operations /> : <OperationPage key={id} operationKey={id} />;
  if (screen === 'cluster') return <Cluster />;
  return <Home />;
}

function titleOf(screen: string, id: string | undefined): string {
  const names: Readonly<Record<string, string>> = {
    processes: 'Instances',
    decisions: 'Decisions',
    messages: 'Messages',
    operations: 'Operations',
    cluster: 'Cluster',
  };
  const name = id === undefined ? names[screen] : /^\d{7,}$/.test(id) ? `…${id.slice(-6)}` : id;
  return name === undefined ? 'Grevy' : `${name} · Grevy`;
}
