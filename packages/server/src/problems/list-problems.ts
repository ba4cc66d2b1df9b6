/** The problems as one caller may see them: those of the caller's tenants and processes, with masked error messages. */
import type { ListedProblem, ProblemList } from '@grevy/api';
import { causeOf } from '@grevy/api/error-messages';
import {
  type Access,
  FULL_ACCESS,
  hasAccessToTenant,
  isPermitted,
  isPermittedAnywhere,
  PROBLEM_KINDS,
  withoutMasks,
} from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { causeOfMasked, type Filter, isCauseMasked, type Query, type ReadModel } from '@grevy/read-model';
import { MAX_LISTED_PROBLEMS } from '../limits.js';
import { type CheckedKind, checkProblems, withoutDoubts } from './check-problems.js';
import type { Finding, ProblemSources } from './problem-check.js';
import { sumOf, suspendedIn } from './summed-groups.js';
import { TaskAudience } from './task-audience.js';

const READ = 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE';
const READ_DEFINITION = 'PROCESS_DEFINITION.READ_PROCESS_DEFINITION';
const KINDS_OF_PROCESSES = PROBLEM_KINDS.filter((kind) => kind !== 'server');

export async function listProblems(sources: ProblemSources, access: Access): Promise<ProblemList> {
  const kinds = (
    await Promise.all([visibleKinds(sources, access), visibleServerKind(sources, access)])
  ).flat();
  const items = await Promise.all(kinds.map((checked) => itemsOf(checked, sources, access)));
  return {
    items: items.flat(),
    totals: kinds.map(({ kind, findings }, index) => ({
      kind,
      // Several findings may have been merged into one listed problem, so the listed problems are counted. Each finding that did
      // not fit into the list counts as one more problem.
      problems: (items[index]?.length ?? 0) + Math.max(0, findings.length - MAX_LISTED_PROBLEMS),
      count: sumOf(findings, ({ count }) => count),
    })),
    unchecked: kinds.flatMap(({ kind, unchecked: reason }) => (reason === undefined ? [] : { kind, reason })),
  };
}

/**
 * Returns the problems that the caller may see. The checks run on all processes, and their findings are filtered afterwards. A
 * check on only the caller's processes would overlook that a worker is busy with the jobs of another process.
 */
async function visibleKinds(sources: ProblemSources, access: Access): Promise<readonly CheckedKind[]> {
  const { permissions, sender } = access;
  const readsAll = isPermitted(permissions, READ);
  if (!readsAll && !isPermittedAnywhere(permissions, READ)) {
    const unchecked = 'This needs the permission READ_PROCESS_INSTANCE on a process.';
    return KINDS_OF_PROCESSES.map((kind) => ({ kind, findings: [], unchecked }));
  }
  const isVisible = ({ tenantId, processDefinitionId }: Finding) =>
    hasAccessToTenant(access, tenantId) && isPermitted(permissions, READ, processDefinitionId);
  const kinds = (await checkProblems(sources, KINDS_OF_PROCESSES, sender)).map((checked) =>
    withoutDoubts({ ...checked, findings: checked.findings.filter(isVisible) }),
  );
  if (readsAll || kinds.some(({ findings }) => findings.some(({ incidentKey }) => incidentKey !== undefined)))
    return kinds;
  const hidden = await hiddenIncidents(sources.readModel, access).catch(messageOf);
  return kinds.map((each) =>
    each.kind === 'incidents' ? { ...each, unchecked: each.unchecked ?? hidden } : each,
  );
}

async function visibleServerKind(sources: ProblemSources, access: Access): Promise<readonly CheckedKind[]> {
  const unchecked = 'The server has a problem. Its details need the permission READ on SYSTEM.';
  return (await checkProblems(sources, ['server'])).map((checked) =>
    checked.findings.length === 0 || isPermitted(access.permissions, 'SYSTEM.READ')
      ? checked
      : { ...checked, findings: [], unchecked },
  );
}

/**
 * Returns a note if an instance that the caller may read is blocked by an incident in a called process that the caller may not
 * read. It is for callers whose list of incidents is empty.
 */
async function hiddenIncidents(readModel: ReadModel, access: Access): Promise<string | undefined> {
  const filter: Filter = {
    kind: 'field',
    field: 'hasIncident',
    comparison: { operator: '$eq', value: true },
  };
  const { items } = await readModel.search('process-instances', firstRows(1, filter), access);
  return items.length === 0
    ? undefined
    : 'An instance is blocked in a called process on which you lack the permission READ_PROCESS_INSTANCE.';
}

async function itemsOf(
  { kind, findings }: CheckedKind,
  { readModel, gateway }: ProblemSources,
  access: Access,
): Promise<readonly ListedProblem[]> {
  const largest = findings
    .toSorted(
      (one, other) => other.count - one.count || Date.parse(one.sinceDate) - Date.parse(other.sinceDate),
    )
    .slice(0, MAX_LISTED_PROBLEMS);
  const rowsOf = async <Entity extends 'incidents' | 'jobs' | 'user-tasks'>(
    entity: Entity,
    field: 'incidentKey' | 'jobKey' | 'userTaskKey',
    reader = access,
  ) => {
    const values = largest.flatMap((finding) => finding[field] ?? []);
    if (values.length === 0) return [];
    const query = firstRows(values.length, {
      kind: 'field',
      field,
      comparison: { operator: '$in', value: values },
    });
    // A failed search is ignored, because a problem without its error message is better than no list.
    return (await readModel.search(entity, query, reader).catch(() => undefined))?.items ?? [];
  };
  const [incidents, jobs] = await Promise.all([rowsOf('incidents', 'incidentKey'), rowsOf('jobs', 'jobKey')]);
  const unmasked =
    access.maskedVariables.length === 0
      ? incidents
      : await rowsOf('incidents', 'incidentKey', withoutMasks(access));
  // User tasks are read without checking task permissions. This reveals nothing new: anyone who may read an instance can already
  // see the assignees and candidates of its tasks in its wait states.
  const tasks = await rowsOf('user-tasks', 'userTaskKey', {
    ...access,
    permissions: FULL_ACCESS.permissions,
  });
  const audience = tasks.length === 0 ? undefined : await TaskAudience.of(gateway).catch(() => undefined);
  const problems = largest.map(
    ({
      key: _key,
      doubt: _doubt,
      mayBeTransient: _mayBeTransient,
      incidentKey,
      jobKey,
      userTaskKey,
      causeId,
      hasOneMessage,
      ...finding
    }): ListedProblem => {
      const task = tasks.find((each) => each.userTaskKey === userTaskKey);
      if (task !== undefined) {
        const { assignee, candidateUsers, candidateGroups, processInstanceKey } = task;
        const named = assignee === null ? { candidateUsers, candidateGroups } : { assignee };
        return {
          kind,
          ...finding,
          ...named,
          processInstanceKey,
          errorMessage: audience?.explain(task, access),
        };
      }
      // A connector's error may quote its settings from the model, so the message is shown only to callers who may read the
      // process definition.
      if (
        kind === 'inbound-connectors' &&
        !isPermitted(access.permissions, READ_DEFINITION, finding.processDefinitionId)
      )
        return { kind, ...finding, errorMessage: undefined };
      const row =
        incidents.find((each) => each.incidentKey === incidentKey) ??
        jobs.find((each) => each.jobKey === jobKey);
      const errorMessage = row?.errorMessage ?? finding.errorMessage;
      const problem = {
        kind,
        ...finding,
        errorMessage,
        processInstanceKey: row?.processInstanceKey,
        incidentKey: row && incidentKey,
      };
      const whole = unmasked.find((each) => each.incidentKey === incidentKey)?.errorMessage;
      if (causeId === undefined || errorMessage === undefined || whole === undefined) return problem;
      const withCause = { ...problem, causeId, search: `${finding.search} cause:${causeId}` };
      if (errorMessage === whole) return { ...withCause, hasOneMessage };
      // If the error message has masked parts, do not tell whether several incidents have the same message. That would reveal
      // whether their masked values are equal.
      const masked = isCauseMasked(causeOf(whole), errorMessage) ? problem : withCause;
      return { ...masked, hasOneMessage: finding.count === 1 };
    },
  );
  return kind === 'incidents' ? withMaskedCausesJoined(problems) : problems;
}

/**
 * Merges the incident problems whose error messages differ only in masked values. Such problems have no cause ID, so they already
 * link to the same search.
 */
function withMaskedCausesJoined(problems: readonly ListedProblem[]): readonly ListedProblem[] {
  const joined = new Map<unknown, ListedProblem>();
  for (const problem of problems) {
    const { tenantId, processDefinitionId, search, errorType, errorMessage = '', causeId } = problem;
    const isMasked = causeId === undefined && problem.hasOneMessage !== undefined;
    const key = isMasked
      ? JSON.stringify([tenantId, processDefinitionId, search, errorType, causeOfMasked(errorMessage)])
      : problem;
    const other = joined.get(key);
    joined.set(key, other === undefined ? problem : sumOfCauses(other, problem));
  }
  return [...joined.values()].sort((one, other) => other.count - one.count);
}

function sumOfCauses(one: ListedProblem, other: ListedProblem): ListedProblem {
  const both = [one, other];
  return {
    ...((one.lastDate ?? '') < (other.lastDate ?? '') ? other : one),
    count: one.count + other.count,
    instances: sumOf(both, ({ instances = 0 }) => instances),
    ...suspendedIn(both),
    sinceDate: one.sinceDate < other.sinceDate ? one.sinceDate : other.sinceDate,
    processDefinitionKeys: [
      ...new Set(both.flatMap(({ processDefinitionKeys = [] }) => processDefinitionKeys)),
    ],
    hasOneMessage: false,
  };
}

function firstRows(limit: number, filter: Filter): Query {
  return { filter, sort: [], page: { kind: 'offset', from: 0, limit }, maxTotal: limit };
}
