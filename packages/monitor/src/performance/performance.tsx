/** How a process performs: throughput, durations and incidents over time and by version, common paths, and slow instances. */
import type { CommonPaths, ProcessDefinition, ProcessPerformance, SlowestInstances } from '@grevy/api';
import { setQuery, toProcess } from '../address.js';
import { fullTime } from '../format/times.js';
import { Loading } from '../parts/loading.js';
import { Select } from '../parts/select.js';
import { VersionChoice } from '../process/version-choice.js';
import { ofOneTenant, useVersions } from '../process/versions.js';
import { get } from '../server/request.js';
import { type Concerns, ofDefinition, useQuery } from '../server/use-query.js';
import { CSV_COLUMNS, csvCellsOf, FIGURES, FigureTable } from './figures.js';
import { OverTime } from './over-time.js';
import { Paths } from './paths.js';
import { intervalsOf, type Period, periodOf, PERIODS, rangeOf } from './periods.js';
import { Section } from './section.js';
import { SlowInstances } from './slow-instances.js';
import { QueryStatus } from '../parts/query-status.js';

const [, DEFAULT_PERIOD] = PERIODS;

export function Performance({ query }: { query: URLSearchParams }) {
  const processDefinitionId = query.get('process') ?? '';
  const ofAllTenants = useVersions(processDefinitionId);
  if (ofAllTenants === undefined)
    return (
      <main class="performance">
        <Loading />
      </main>
    );
  const versions = ofOneTenant(ofAllTenants, query.get('tenant'));
  const asked = /^\d+$/.test(query.get('version') ?? '') ? Number(query.get('version')) : undefined;
  const chosen = versions.filter(({ version }) => asked === undefined || version === asked);
  const [newest] = chosen;
  if (newest === undefined) {
    return (
      <main class="performance">
        <p class="nothing">
          There is no {versions.length > 0 && `version ${asked} of the `}process ‘{processDefinitionId}’.
        </p>
      </main>
    );
  }
  const period = periodOf(query) ?? DEFAULT_PERIOD;
  return (
    <main class="performance">
      <div class="title-bar">
        <h1 title={processDefinitionId}>
          <a class="soft link" href={toProcess(processDefinitionId, '', asked, newest.tenantId)}>
            {newest.name ?? processDefinitionId}
          </a>{' '}
          › Performance
        </h1>
        <VersionChoice
          versions={versions}
          chosen={chosen.length > 1 ? 'all' : String(newest.version)}
          text={undefined}
        />
        <Select
          label="Period"
          options={PERIODS.map(({ id, name }) => [id, name])}
          value={period.id}
          onChange={(id) => setQuery({ period: id })}
        />
      </div>
      <Report
        definition={newest}
        allVersions={asked === undefined}
        period={period}
        concerns={(change) => chosen.some((each) => ofDefinition(each.processDefinitionKey)(change))}
      />
    </main>
  );
}

interface ReportProps {
  readonly definition: ProcessDefinition;
  readonly allVersions: boolean;
  readonly period: Period;
  readonly concerns: Concerns;
}

function Report({ definition, allVersions, period, concerns }: ReportProps) {
  const { processDefinitionKey, processDefinitionId, tenantId } = definition;
  const { value, rejection } = useQuery(
    [processDefinitionKey, allVersions, period.id].join(),
    (signal) => reportOf(processDefinitionKey, allVersions, period, signal),
    concerns,
  );
  if (value === undefined) return <QueryStatus value={value} rejection={rejection} />;
  const { ranges, range, performance, common, slowest } = value;
  const listOf = (version: number | undefined) => (filter: string) =>
    toProcess(processDefinitionId, filter, version, tenantId);
  const toList = listOf(allVersions ? undefined : definition.version);
  const byVersion = [
    ['Version', ...CSV_COLUMNS],
    ...performance.versions.map((figures) => [figures.version, ...csvCellsOf(figures)]),
  ];
  return (
    <div class="report">
      <section aria-label="Totals">
        <dl class="totals">
          {FIGURES.map(([name, show]) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd class="num">{show({ figures: performance.total, range, toList })}</dd>
            </div>
          ))}
        </dl>
        <p class="soft">
          Since {fullTime(range.from)}, within the retained history. Percentiles measure the time from start
          to completion and are accurate to about 10%. The incident rate is the share of started instances
          that have had an incident.
        </p>
      </section>
      <OverTime
        processDefinitionId={processDefinitionId}
        period={period}
        ranges={ranges}
        intervals={performance.intervals}
        toList={toList}
      />
      {allVersions && performance.versions.length > 0 && (
        <Section title="By version" processDefinitionId={processDefinitionId} csv={byVersion}>
          <FigureTable
            heading="Version"
            rows={performance.versions.map((figures) => ({
              name: `Version ${figures.version}`,
              figures,
              range,
              toList: listOf(figures.version),
            }))}
          />
        </Section>
      )}
      <Paths processDefinitionId={processDefinitionId} common={common} />
      <div class="slow-lists">
        <SlowInstances
          title="Slowest instances"
          processDefinitionId={processDefinitionId}
          instances={slowest.completed}
          note={
            slowest.completed.length > 0
              ? 'Completed in this period.'
              : 'No completed instances in this period.'
          }
        />
        <SlowInstances
          title="Oldest active instances"
          processDefinitionId={processDefinitionId}
          instances={slowest.running}
          note={slowest.running.length > 0 ? 'Regardless of the selected period.' : 'No active instances.'}
        />
      </div>
    </div>
  );
}

/**
 * Loads the report's data, and returns it with the time intervals that were requested. The page cannot compute those again later,
 * because a period such as the last day moves with the clock.
 */
async function reportOf(key: string, allVersions: boolean, period: Period, signal: AbortSignal) {
  const ranges = intervalsOf(period);
  const range = rangeOf(ranges);
  const root = `/grevy/process-definitions/${key}`;
  const selection = new URLSearchParams({ allVersions: String(allVersions), ...range }).toString();
  const [performance, common, slowest] = await Promise.all([
    get<ProcessPerformance>(`${root}/performance?${selection}&intervalHours=${period.intervalHours}`, signal),
    get<CommonPaths>(`${root}/paths?${selection}`, signal),
    get<SlowestInstances>(`${root}/slowest-instances?${selection}`, signal),
  ]);
  return { ranges, range, performance, common, slowest };
}
