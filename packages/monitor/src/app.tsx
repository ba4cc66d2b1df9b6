/** The root component of the monitor. It renders the screen that the URL selects, and the open dialog and notice. */
import { Fragment } from 'preact';
import { useEffect } from 'preact/hooks';
import { onLeave, toProcess, useAddress } from './address.js';
import { Cluster } from './cluster/cluster.js';
import { Connectors } from './connectors/connectors.js';
import { DecisionPage } from './decisions/decision.js';
import { Decisions } from './decisions/decisions.js';
import { useDroppedFiles } from './deploy.js';
import { Banner } from './frame/banner.js';
import { useHealth } from './frame/health.js';
import { screenOf, SCREENS } from './frame/screens.js';
import { TopBar } from './frame/top-bar.js';
import { Home } from './home/home.js';
import { InstancePage } from './instance/instance.js';
import { Instances } from './instances/instances.js';
import { ProcessHint } from './instances/process-hint.js';
import { JobTypes } from './job-types/job-types.js';
import { Messages } from './messages/messages.js';
import { OperationPage } from './operations/operation.js';
import { Operations } from './operations/operations.js';
import { NoticeBar, PendingBar } from './parts/notice.js';
import { closeDialog, useShown } from './parts/stage.js';
import { CanWrite } from './parts/write-button.js';
import { PerformancePage } from './performance/performance-page.js';
import { Process } from './process/process.js';
import { deniedText } from './sign-in/denial.js';
import { NEEDS } from './sign-in/needs.js';
import { HasPlay, OfferedActions } from './sign-in/offer.js';
import { CurrentUser, type Needs } from './sign-in/permissions.js';
import { Gate, NoAccess, ProviderOutage, SignIn } from './sign-in/sign-in.js';
import { useSignedOut } from './sign-in/signed-in.js';
import { lacksTenant } from './sign-in/tenants.js';
import { texts } from './texts/texts.js';

export function App() {
  const { path, query } = useAddress();
  const { dialog, notice, pending, number } = useShown();
  const health = useHealth();
  const isSignedOut = useSignedOut();
  // Close the open dialog when the user navigates to another page.
  useEffect(() => onLeave(closeDialog), []);
  const [screen = '', key] = path;
  const user = health.response?.user ?? null;
  const denied = deniedText(user, needsOf(screen, key, query));
  useDroppedFiles(
    user,
    health.response?.isReadOnly === true ? 'This server is read-only.' : deniedText(user, NEEDS.deploy()),
  );
  useEffect(() => {
    document.title = titleOf(screen, key ?? query.get('process') ?? undefined);
  });
  if (isSignedOut) return <SignIn screen={screen} problem={query.get('sign-in')} />;
  if (health.rejection !== undefined) return <NoAccess reason={health.rejection} />;
  if (health.isProviderDown && health.response === undefined) return <ProviderOutage />;
  return (
    <CanWrite.Provider value={health.canWrite}>
      <CurrentUser.Provider value={user}>
        <OfferedActions.Provider value={health.response?.isReadOnly === false ? 'permitted' : 'none'}>
          <HasPlay.Provider value={health.response?.hasPlay === true}>
            <TopBar screen={screenOf(screen)} health={health} />
            <Banner health={health} />
            <div class="work">
              {lacksTenant(user) && screenOf(screen) !== SCREENS.cluster ? (
                <Gate title={texts.noTenant.title}>
                  <p>{texts.noTenant.effect}</p>
                </Gate>
              ) : denied === undefined ? (
                <Screen screen={screen} id={key} query={query} />
              ) : (
                <main class="gate">
                  <h1>You cannot view this page</h1>
                  <p class="denied">{denied}</p>
                  <DeniedProcessHint query={query} />
                </main>
              )}
              {dialog !== null && <Fragment key={number}>{dialog}</Fragment>}
            </div>
            {pending !== undefined && <PendingBar key={pending.number} action={pending} />}
            {notice !== undefined && <NoticeBar key={notice.text} notice={notice} />}
          </HasPlay.Provider>
        </OfferedActions.Provider>
      </CurrentUser.Provider>
    </CanWrite.Provider>
  );
}

/**
 * Suggests a similar process ID on the page that denies access. A user who may read only some processes also lands on that page
 * after mistyping an ID.
 */
function DeniedProcessHint({ query }: { query: URLSearchParams }) {
  const typed = query.get('process');
  if (typed === null) return null;
  const addressOf = (id: string) =>
    toProcess(id, query.get('q') ?? '', undefined, query.get('tenant') ?? undefined);
  return <ProcessHint typed={typed} addressOf={addressOf} />;
}

function needsOf(screen: string, id: string | undefined, query: URLSearchParams): Needs {
  const process = query.get('process');
  if (screen === 'processes' && id === undefined && process !== null) return NEEDS.openProcess(process);
  if (screen === 'performance' && process !== null)
    return [...NEEDS.readInstances(process), ...NEEDS.readDefinition(process)];
  if (screen === 'decisions' && id !== undefined)
    return [...NEEDS.readEvaluations(undefined), ...NEEDS.readRules(undefined)];
  if (screen === 'operations' && id !== undefined) return NEEDS.readBatches();
  return screenOf(screen).needs;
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
  if (screen === 'jobs') return <JobTypes query={query} />;
  if (screen === 'messages') return <Messages query={query} />;
  if (screen === 'performance') return <PerformancePage query={query} />;
  if (screen === 'operations')
    return id === undefined ? <Operations /> : <OperationPage key={id} operationKey={id} />;
  if (screen === 'connectors') return <Connectors />;
  if (screen === 'cluster') return <Cluster />;
  return <Home />;
}

function titleOf(screen: string, id: string | undefined): string {
  const entry = screenOf(screen);
  const own = entry === SCREENS.home ? undefined : entry.name;
  const name = id === undefined ? own : /^\d{7,}$/.test(id) ? `…${id.slice(-6)}` : id;
  return name === undefined ? 'Grevy' : `${name} · Grevy`;
}
