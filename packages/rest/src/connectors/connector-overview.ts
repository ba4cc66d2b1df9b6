/** Combines the reports of all processes that run connectors into what one caller may see. */
import type { ConnectorOverview, InboundConnectorStatus, ReportedListener } from '@grevy/api';
import { type Access, hasAccessToTenant, isPermitted } from '@grevy/protocol';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { CONNECTOR_REPORT_TIMEOUT_MS, MAX_SHOWN_INBOUND_EVENTS } from '../limits.js';
import type { AgedConnectorReport } from './connector-reports.js';

interface Replica {
  readonly report: AgedConnectorReport;
  readonly listener: ReportedListener;
}

export function connectorOverviewOf(all: readonly AgedConnectorReport[], access: Access): ConnectorOverview {
  const reports = all.filter(
    ({ tenantIds }) => tenantIds?.some((tenantId) => hasAccessToTenant(access, tenantId)) ?? true,
  );
  const readable = reports
    .flatMap((report) => report.listeners.map((listener) => ({ report, listener })))
    .filter(
      ({ listener: { tenantId, processDefinitionId } }) =>
        hasAccessToTenant(access, tenantId) &&
        isPermitted(access.permissions, 'PROCESS_DEFINITION.READ_PROCESS_DEFINITION', processDefinitionId),
    );
  // A stopped connector runtime's last report is ignored if a running runtime serves the same connector.
  const served = new Set(readable.filter(({ report }) => isRunning(report)).map(processAndTypeOf));
  const byListener = new Map<string, [Replica, ...Replica[]]>();
  for (const replica of readable) {
    if (!isRunning(replica.report) && served.has(processAndTypeOf(replica))) continue;
    const identity = processAndTypeOf(replica) + JSON.stringify(replica.listener.elements[0]);
    byListener.set(identity, [replica, ...(byListener.get(identity) ?? [])]);
  }
  const readsAll = isPermitted(access.permissions, 'PROCESS_DEFINITION.READ_PROCESS_DEFINITION');
  const known = new Set(readable.map(({ report }) => report));
  return {
    runtimes: reports
      .filter(({ isStopping }) => !isStopping)
      .sort((one, other) => one.host.localeCompare(other.host))
      .map((report) => ({
        host: readsAll || known.has(report) ? report.host : null,
        isRunning: isRunning(report),
      })),
    items: [...byListener]
      .sort(([one], [other]) => one.localeCompare(other))
      .map(([, replicas]) => statusOf(replicas, access)),
  };
}

function isRunning({ isStopping, ageMs }: AgedConnectorReport): boolean {
  return !isStopping && ageMs < CONNECTOR_REPORT_TIMEOUT_MS;
}

function processAndTypeOf({ listener }: Replica): string {
  return JSON.stringify([listener.tenantId, listener.processDefinitionId, listener.type]);
}

function statusOf(replicas: readonly [Replica, ...Replica[]], access: Access): InboundConnectorStatus {
  const { type, tenantId, processDefinitionId, elements } = replicas[0].listener;
  const problems = replicas.flatMap(({ report, listener }) => {
    const problem = isRunning(report) ? listener.problem : errorMessageOf('CONNECTOR_NOT_RUNNING');
    return problem === undefined ? [] : [{ host: report.host, problem }];
  });
  const eventProblems = replicas.flatMap(({ report: { host }, listener: { eventProblem } }) =>
    eventProblem === undefined ? [] : [{ host, problem: eventProblem }],
  );
  const events = replicas
    .flatMap(({ listener }) => listener.events)
    .sort((one, other) => Date.parse(other.date) - Date.parse(one.date))
    .slice(0, MAX_SHOWN_INBOUND_EVENTS);
  const readsInstances = isPermitted(
    access.permissions,
    'PROCESS_DEFINITION.READ_PROCESS_INSTANCE',
    processDefinitionId,
  );
  return {
    type,
    tenantId,
    processDefinitionId,
    elements,
    addresses: [...new Set(replicas.flatMap(({ listener }) => listener.address ?? []))].sort(),
    state: problems.length === 0 ? 'UP' : problems.length < replicas.length ? 'DEGRADED' : 'DOWN',
    problems: [...problems, ...eventProblems],
    events: readsInstances ? events : null,
  };
}
