/** The page of one process. It shows where its instances are, where they spend their time, and which paths they take. */
import type { Items, TakenFlow } from '@grevy/api';
import { setQuery, toPerformance, toProcess } from '../address.js';
import { StartInstance } from '../dialogs/start-instance.js';
import { Diagram } from '../diagram/diagram.js';
import { modelOf } from '../diagram/model.js';
import { ElementDefinition } from '../elements/element-definition.js';
import {
  DEFAULT_FILTER,
  ELEMENT_TERMS,
  filterTextOf,
  queryOf,
  valueOfTerm,
  withElement,
} from '../instances/filter.js';
import { InstanceTable } from '../instances/instance-table.js';
import { SUSPENDED_FILTER, useSuspendedCount } from '../instances/suspended-count.js';
import { Migrate } from '../migration/migrate.js';
import { DownloadModel } from '../parts/download-model.js';
import { State } from '../parts/icon.js';
import { Permitted } from '../parts/permitted.js';
import { openDialog } from '../parts/stage.js';
import { periodOf } from '../performance/periods.js';
import { get } from '../server/request.js';
import { useJobTypes } from '../server/use-job-types.js';
import { type Concerns, never, ofDefinition, useQuery } from '../server/use-query.js';
import { numberText } from '../format/numbers.js';
import { useProblems } from '../server/use-problems.js';
import { useDeniedText } from '../sign-in/denial.js';
import { NEEDS } from '../sign-in/needs.js';
import { countsOf } from './counts.js';
import { colouringOf, heatMapOf, heatOf } from './heat.js';
import { HeatLegend } from './heat-legend.js';
import { Legend } from './legend.js';
import { pictureOf, type Numbers, type View } from './picture.js';
import { StartTimers } from './start-timers.js';
import { VersionChoice } from './version-choice.js';
import { ofOneTenant, useVersions } from './versions.js';
import { WithoutDefinition } from './without-definition.js';
import { VersionsNote } from './versions-note.js';
import { WriteButton } from '../parts/write-button.js';
import { useNamedTenant } from '../sign-in/tenants.js';
import { withTenant } from '../format/tenants.js';

interface ProcessProps {
  readonly processDefinitionId: string;
  readonly query: URLSearchParams;
}

export function Process({ processDefinitionId, query }: ProcessProps) {
  const ofAllTenants = useVersions(processDefinitionId);
  const versions = ofAllTenants && ofOneTenant(ofAllTenants, query.get('tenant'));
  const namedTenant = useNamedTenant(versions?.[0]?.tenantId);
  const text = filterTextOf(query);
  const asked = query.get('version') ?? valueOfTerm(text ?? '', 'version') ?? '';
  const isAll = !/^\d+$/.test(asked);
  const chosen = versions?.filter(({ version }) => isAll || String(version) === asked) ?? [];
  const chosenKeys = chosen.map(({ processDefinitionKey }) => processDefinitionKey);
  const concerns: Concerns = (change) => chosenKeys.some((each) => ofDefinition(each)(change));
  const counts = useQuery(
    chosenKeys.join() || undefined,
    (signal) => countsOf(chosen, signal),
    concerns,
  ).value;
  // If several versions are chosen, the newest one with running instances is drawn.
  const definition = chosen.length === 1 ? chosen[0] : counts && (counts.runningVersions[0] ?? chosen[0]);
  const key = definition?.processDefinitionKey;
  const view = VIEWS.find((each) => each === query.get('view')) ?? 'tokens';
  const colouring = colouringOf(query);
  const period = periodOf(query);

  const model = useQuery(key, () => modelOf(key ?? ''), never).value;
  const heatMap = useQuery(
    view === 'heat' && key !== undefined ? [key, isAll, period?.id].join() : undefined,
    (signal) => heatMapOf(key ?? '', isAll, period, signal),
    concerns,
  ).value;
  const heat = heatMap && model && heatOf(heatMap, colouring, model);
  const flows = useQuery(
    view === 'flows' ? key : undefined,
    (signal) => get<Items<TakenFlow>>(`/grevy/process-definitions/${key}/sequence-flows`, signal),
    concerns,
  ).value;
  const jobTypes = useJobTypes(concerns);
  const problems = useProblems(concerns).value?.items ?? [];
  const mayReadInstances = useDeniedText(NEEDS.readInstances(processDefinitionId)) === undefined;
  const suspended = useSuspendedCount(
    mayReadInstances && chosenKeys.length > 0 ? { processDefinitionKey: { $in: chosenKeys } } : undefined,
    concerns,
  );
  const numbers = counts && {
    ...counts,
    idleElementIds: problems
      .filter(({ kind, tenantId }) => kind === 'unserved-jobs' && tenantId === definition?.tenantId)
      .filter((problem) => problem.processDefinitionId === processDefinitionId)
      .flatMap(({ elementId }) => elementId ?? []),
    heat: heat?.elements ?? [],
    flows: flows?.items ?? [],
  };

  if (versions?.length === 0)
    return (
      <WithoutDefinition
        processDefinitionId={processDefinitionId}
        tenantId={query.get('tenant')}
        text={text}
      />
    );
  if (versions !== undefined && chosen.length === 0) {
    return (
      <main class="process">
        <p class="nothing">
          There is no version {asked} of the process ‘{processDefinitionId}’.
        </p>
      </main>
    );
  }
  const element = valueOfTerm(text ?? '', ...ELEMENT_TERMS);
  const pick = (id: string | undefined) =>
    setQuery({ q: queryOf(withElement(text ?? DEFAULT_FILTER, id === element ? undefined : id)) });
  const [newest] = chosen;
  const toList = (filter: string) =>
    toProcess(processDefinitionId, filter, isAll ? undefined : newest?.version, newest?.tenantId);
  const name = withTenant(newest?.name ?? processDefinitionId, newest?.tenantId);
  const { marks, badges } = pictureOf(view, numbers, element, model);
  const tenantId = versions?.length === ofAllTenants?.length ? namedTenant : newest?.tenantId;
  const within = {
    processDefinitionId,
    ...(isAll || key === undefined ? {} : { processDefinitionKey: key }),
    ...(tenantId !== undefined && { tenantId }),
  };
  return (
    <main class="process">
      <div class="title-bar">
        <h1 title={processDefinitionId}>{name}</h1>
        <VersionChoice
          versions={versions ?? []}
          chosen={isAll && chosen.length > 1 ? 'all' : String(newest?.version ?? '')}
          text={text}
        />
        <p class="counts num">
          {numbers !== undefined && mayReadInstances && (
            <a href={toList('')}>
              <b>{numberText(numbers.running)}</b> active
            </a>
          )}
          {numbers !== undefined && numbers.withIncident > 0 && (
            <a class="red" href={toList('state:incident')}>
              <State name="incident" size={11} />
              <b>{numberText(numbers.withIncident)}</b>
              <span class="wide-only"> with incident</span>
            </a>
          )}
          {suspended > 0 && (
            <a href={toList(SUSPENDED_FILTER)}>
              <State name="suspended" size={11} />
              <b>{numberText(suspended)}</b>
              <span class="wide-only"> suspended</span>
            </a>
          )}
          {chosen.length === 1 && newest?.state === 'DRAINING' && (
            <span title="This version was deleted. It starts no instances, and is removed after its last one has ended.">
              Draining
            </span>
          )}
        </p>
        <div class="end">
          {mayReadInstances && (
            <a
              class="button"
              href={toPerformance(processDefinitionId, isAll ? undefined : newest?.version, newest?.tenantId)}
            >
              Performance
            </a>
          )}
          {definition !== undefined && model !== undefined && (
            <span class="wide-only">
              <DownloadModel
                xml={model.xml}
                id={processDefinitionId}
                version={definition.version}
                extension="bpmn"
              />
            </span>
          )}
          {(counts?.runningVersions.length ?? 0) > 0 && (versions?.length ?? 0) > 1 && (
            <WriteButton
              needs={NEEDS.batchMigrate(processDefinitionId)}
              onClick={() => openDialog(<Migrate scope={within} />)}
            >
              Migrate…
            </WriteButton>
          )}
          <WriteButton
            needs={NEEDS.startInstance(processDefinitionId)}
            disabled={newest?.state !== 'ACTIVE'}
            onClick={() => newest && openDialog(<StartInstance definition={newest} />)}
          >
            Start instance…
          </WriteButton>
        </div>
      </div>
      {mayReadInstances && (
        <Legend view={view}>
          {view === 'heat' && <HeatLegend colouring={colouring} period={period} heat={heat} />}
        </Legend>
      )}
      <Diagram
        processId={processDefinitionId}
        model={model}
        look={`whole v-${view}`}
        marks={marks}
        badges={badges}
        focus={element ?? busiestOf(numbers)}
        onPick={(id) => (id === undefined || model?.elements.has(id) === true) && pick(id)}
        label={`Diagram of ${name}`}
      />
      {chosen.length > 1 && definition !== undefined && model !== undefined && counts !== undefined && (
        <VersionsNote drawn={definition} model={model} counts={counts} view={view} />
      )}
      {model !== undefined && element !== undefined && definition !== undefined && (
        <ElementDefinition model={model} elementId={element} tenantId={definition.tenantId} />
      )}
      {newest !== undefined && <StartTimers definition={newest} />}
      {newest !== undefined && (
        <Permitted
          needs={NEEDS.readInstances(processDefinitionId)}
          denial="You cannot view the instances of this process."
        >
          {' '}
          <InstanceTable
            text={text}
            within={within}
            withinTerms={[
              { name: 'process', value: processDefinitionId },
              ...(isAll ? [] : [{ name: 'version', value: String(definition?.version) }]),
            ]}
            where={name}
            showsProcess={false}
            jobTypes={jobTypes}
            problems={problems}
            concerns={concerns}
            tokens={text === withElement(DEFAULT_FILTER, element) ? tokensAt(element, numbers) : undefined}
          />
        </Permitted>
      )}
    </main>
  );
}

const VIEWS: readonly View[] = ['tokens', 'heat', 'flows'];

function tokensAt(element: string | undefined, numbers: Numbers | undefined): number | undefined {
  const statistics = numbers?.elements.find(({ elementId }) => elementId === element);
  return statistics && statistics.active + statistics.incidents;
}

function busiestOf(numbers: Numbers | undefined): string | undefined {
  const elements = numbers?.elements.filter(({ incidents, active }) => incidents + active > 0) ?? [];
  return elements.sort((a, b) => b.incidents - a.incidents || b.active - a.active)[0]?.elementId;
}
