/** How each question is answered from several read models: by the one that knows, or by what all of them say together. */
import { keyFromText } from '@grevy/protocol';
import { durationsOf } from '../questions/element-durations.js';
import type { ElementStatistics } from '../questions/element-statistics.js';
import type { FinishedInstances } from '../questions/finished-instances.js';
import type { IncidentGroup } from '../questions/incident-groups.js';
import type { JobTypeStatus } from '../questions/job-types.js';
import type { Questions } from '../questions/questions.js';
import type { Page, Row, SortField } from '../query.js';
import { added, combined, pageOfCombined } from './combined-rows.js';
import type { Parts } from './parts.js';

type Merging = {
  readonly [Name in keyof Questions]: (
    question: Questions[Name]['question'],
    parts: Parts,
  ) => Promise<Questions[Name]['answer']>;
};

/** What is sorted and cut here has to be there as a whole. */
const EVERY_ROW = { sort: [], from: 0, limit: 2 ** 31 } as const;

const MERGING: Merging = {
  'call-hierarchy': (question, parts) => ofInstance('call-hierarchy', question, parts),
  'command-date': (question, parts) =>
    parts.ofPartition(question.partitionId).readModel.ask('command-date', question),
  'command-log': commandLog,
  'definition-resource': (question, parts) => ofDefinitions('definition-resource', question, parts),
  'definition-statistics': async (question, parts) => {
    const pages = await parts.ask('definition-statistics', { ...question, ...EVERY_ROW });
    const counts = added<Row>('activeInstancesWithoutIncidentCount', 'activeInstancesWithIncidentCount');
    const key = question.by === 'process' ? 'processDefinitionId' : 'processDefinitionKey';
    return statistics(pages, [key, 'tenantId'], question, (one, other) => ({
      ...counts(one, other),
      ...(question.by === 'process'
        ? {
            hasMultipleVersions: one['hasMultipleVersions'] === true || other['hasMultipleVersions'] === true,
          }
        : {}),
    }));
  },
  'element-duration-counts': async (question, parts) =>
    (await parts.ask('element-duration-counts', question)).flat(),
  'element-durations': async (question, parts) =>
    durationsOf((await parts.ask('element-duration-counts', question)).flat()),
  'element-statistics': async (question, parts) => {
    const { of } = question;
    if ('processInstanceKey' in of) {
      return parts.ofKey(of.processInstanceKey).readModel.ask('element-statistics', question);
    }
    const join = added<ElementStatistics>('active', 'canceled', 'incidents', 'completed');
    return combined(await parts.ask('element-statistics', question), ({ elementId }) => elementId, join);
  },
  'finished-instances': async (question, parts) => {
    const processes = await parts.ask('finished-instances', question);
    const idOf = ({ processDefinitionId, tenantId }: FinishedInstances) =>
      JSON.stringify([processDefinitionId, tenantId]);
    return [...combined(processes, idOf, joinFinished)].sort(
      (one, other) =>
        compareTexts(one.processDefinitionId, other.processDefinitionId) ||
        compareTexts(one.tenantId, other.tenantId),
    );
  },
  'first-waiting-reasons': async ({ processInstanceKeys, tenantIds }, parts) => {
    const answers = await Promise.all(
      parts.all.map((part) =>
        part.readModel.ask('first-waiting-reasons', {
          processInstanceKeys: processInstanceKeys.filter((key) => parts.ofKey(key) === part),
          tenantIds,
        }),
      ),
    );
    const known = new Map(answers.flat().map((reason) => [reason.processInstanceKey, reason]));
    return processInstanceKeys.flatMap((key) => known.get(key) ?? []);
  },
  'incident-groups': async (question, parts) => {
    const groups = await parts.ask('incident-groups', { ...question, limit: EVERY_ROW.limit });
    return [...combined(groups, causeOf, joinGroups)]
      .sort((one, other) => other.activeIncidents - one.activeIncidents)
      .slice(0, question.limit);
  },
  'incident-statistics': async (question, parts) => {
    const pages = await parts.ask('incident-statistics', { ...question, ...EVERY_ROW });
    const key = question.by === 'error' ? 'errorHashCode' : 'processDefinitionKey';
    return statistics(pages, [key], question, added<Row>('activeInstancesWithErrorCount'));
  },
  'incident-trend': async (question, parts) => {
    const hours = combined(await parts.ask('incident-trend', question), ({ hour }) => hour, added('created'));
    return [...hours].sort((one, other) => compareTexts(one.hour, other.hour));
  },
  'instance-at': (question, parts) => ofInstance('instance-at', question, parts),
  'instance-history': (question, parts) =>
    parts.ofKey(question.scopeKey).readModel.ask('instance-history', question),
  'instance-records': (question, parts) => ofInstance('instance-records', question, parts),
  'instance-steps': (question, parts) => ofInstance('instance-steps', question, parts),
  'job-failures': (question, parts) => parts.ofKey(question.jobKey).readModel.ask('job-failures', question),
  'job-types': async (question, parts) => {
    const types = combined(await parts.ask('job-types', question), ({ type }) => type, joinJobTypes);
    return [...types].sort((one, other) => other.waiting - one.waiting || compareTexts(one.type, other.type));
  },
  'look-up': (question, parts) => parts.ofKey(question.key).readModel.ask('look-up', question),
  'sequence-flows': async (question, parts) => {
    const { of } = question;
    if ('processInstanceKey' in of) {
      return parts.ofKey(of.processInstanceKey).readModel.ask('sequence-flows', question);
    }
    const flows = await parts.ask('sequence-flows', question);
    return combined(flows, ({ sequenceFlowId }) => sequenceFlowId, added('taken'));
  },
  'start-form': (question, parts) => ofDefinitions('start-form', question, parts),
  usage: async (question, parts) => {
    const join = added<Questions['usage']['answer'][number]>('processInstances', 'decisionInstances');
    const tenants = combined(await parts.ask('usage', question), ({ tenantId }) => tenantId, join);
    return [...tenants].sort((one, other) => compareTexts(one.tenantId, other.tenantId));
  },
  'variable-changes': (question, parts) =>
    parts.ofKey(question.variableKey).readModel.ask('variable-changes', question),
  'variable-values': async (question, parts) => {
    const answers = parts.all.map((part) => {
      const processInstanceKeys = question.processInstanceKeys.filter((key) => parts.ofKey(key) === part);
      if (processInstanceKeys.length === 0) return Promise.resolve([]);
      return part.readModel.ask('variable-values', { ...question, processInstanceKeys });
    });
    return (await Promise.all(answers)).flat();
  },
  'waiting-reasons': (question, parts) => ofInstance('waiting-reasons', question, parts),
};

export function mergedAnswer<Name extends keyof Questions>(
  name: Name,
  question: Questions[Name]['question'],
  parts: Parts,
): Promise<Questions[Name]['answer']> {
  const merge = MERGING[name] as (
    question: Questions[Name]['question'],
    parts: Parts,
  ) => Promise<Questions[Name]['answer']>;
  return merge(question, parts);
}

type AboutInstance =
  'call-hierarchy' | 'instance-at' | 'instance-records' | 'instance-steps' | 'waiting-reasons';

function ofInstance<Name extends AboutInstance>(
  name: Name,
  question: Questions[Name]['question'],
  parts: Parts,
): Promise<Questions[Name]['answer']> {
  return parts.ofKey(question.processInstanceKey).readModel.ask(name, question);
}

function ofDefinitions<Name extends 'definition-resource' | 'start-form'>(
  name: Name,
  question: Questions[Name]['question'],
  parts: Parts,
): Promise<Questions[Name]['answer']> {
  return parts.definitions.readModel.ask(name, question);
}

function statistics(
  pages: readonly Page[],
  keys: readonly string[],
  {
    sort,
    from,
    limit,
  }: { readonly sort: readonly SortField[]; readonly from: number; readonly limit: number },
  join: (one: Row, other: Row) => Row,
): Page {
  const rows = combined(
    pages.map(({ items }) => items),
    (row) => JSON.stringify(keys.map((key) => row[key])),
    join,
  );
  const page = pageOfCombined(rows, keys[0] ?? '', sort, { kind: 'offset', from, limit });
  return { ...page, startCursor: null, endCursor: null };
}

/** The newest entries of all, behind one that perhaps only one of them knows. */
async function commandLog(
  question: Questions['command-log']['question'],
  parts: Parts,
): Promise<Questions['command-log']['answer']> {
  const { before, limit, processInstanceKey } = question;
  if (processInstanceKey !== undefined && keyFromText(processInstanceKey) !== undefined) {
    return parts.ofKey(processInstanceKey).readModel.ask('command-log', question);
  }
  const date = before && (before.date ?? (await mergedAnswer('command-date', before, parts)));
  if (before !== undefined && date === undefined) return [];
  const known = before === undefined ? undefined : { ...before, date };
  const entries = (await parts.ask('command-log', { ...question, before: known })).flat();
  return entries
    .sort(
      (one, other) =>
        compareTexts(other.date, one.date) ||
        other.partitionId - one.partitionId ||
        other.position - one.position,
    )
    .slice(0, limit);
}

function causeOf({ processDefinitionKey, elementId, errorType, cause }: IncidentGroup): string {
  return JSON.stringify([processDefinitionKey, elementId, errorType, cause]);
}

function joinGroups(one: IncidentGroup, other: IncidentGroup): IncidentGroup {
  const newest = one.lastDate < other.lastDate ? other : one;
  return {
    ...newest,
    activeIncidents: one.activeIncidents + other.activeIncidents,
    recentIncidents: one.recentIncidents + other.recentIncidents,
    hasOneMessage: one.hasOneMessage && other.hasOneMessage && one.errorMessage === other.errorMessage,
    firstDate: one.firstDate < other.firstDate ? one.firstDate : other.firstDate,
  };
}

function joinFinished(one: FinishedInstances, other: FinishedInstances): FinishedInstances {
  return {
    ...one,
    finished: one.finished + other.finished,
    byHour: one.byHour.map((n, hour) => n + (other.byHour[hour] ?? 0)),
  };
}

function joinJobTypes(one: JobTypeStatus, other: JobTypeStatus): JobTypeStatus {
  const [first, second] = [one, other].sort((left, right) =>
    compareTexts(left.oldestWaitingDate ?? '~', right.oldestWaitingDate ?? '~'),
  ) as [JobTypeStatus, JobTypeStatus];
  const activations = [one.lastActivationDate, other.lastActivationDate].filter((date) => date !== null);
  return {
    ...first,
    waiting: first.waiting + second.waiting,
    activated: first.activated + second.activated,
    failed: first.failed + second.failed,
    lastActivationDate: activations.sort(compareTexts).at(-1) ?? null,
  };
}

function compareTexts(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0;
}
