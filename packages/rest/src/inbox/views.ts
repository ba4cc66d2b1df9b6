/** The search filters that select the user tasks for each view of the inbox, and for the user's own filter criteria. */
import type { Filter, InboxFilter, InboxRequest, InboxView } from '@grevy/api';
import { WORKABLE_STATES } from '@grevy/read-model';
import { allOf, anyOf, is, isIn, lacks, where } from '../conditions.js';

export const isOverdue = (now: string): Filter => where('dueDate', { operator: '$lt', value: now });
export const isInTime = (now: string): Filter =>
  anyOf(lacks('dueDate'), where('dueDate', { operator: '$gte', value: now }));

/**
 * Builds a filter for open tasks. The read model uses its indexes of open tasks only if both conditions are at the top level of
 * the filter.
 */
const open = (...filters: readonly Filter[]) =>
  allOf(lacks('completionDate'), isIn('state', WORKABLE_STATES), ...filters);

export function viewFilters(
  { username, groups }: Pick<InboxRequest, 'username' | 'groups'>,
  now: string,
): Readonly<Record<InboxView, Filter>> {
  const isMine = is('assignee', username);
  const isOffered = allOf(
    lacks('assignee'),
    anyOf(
      open(isIn('candidateGroup', groups)),
      open(is('candidateUser', username)),
      open(lacks('candidateUsers'), lacks('candidateGroups')),
    ),
  );
  const isForNow = anyOf(lacks('followUpDate'), where('followUpDate', { operator: '$lte', value: now }));
  return {
    mine: open(isMine, isForNow),
    groups: open(isForNow, isOffered),
    later: open(where('followUpDate', { operator: '$gt', value: now }), anyOf(isMine, isOffered)),
    done: allOf(is('state', 'COMPLETED'), isMine),
    all: open(),
  };
}

export function conditionsOf(filter: InboxFilter = {}, now: string): readonly Filter[] {
  const has = (field: string) => (value: boolean) => where(field, { operator: '$exists', value });
  const given = <Value>(value: Value | undefined, condition: (value: Value) => Filter) =>
    value === undefined ? [] : [condition(value)];
  const isUnnamed = anyOf(lacks('name'), is('name', ''));
  const byField: Readonly<Record<keyof InboxFilter, readonly Filter[]>> = {
    processDefinitionId: given(filter.processDefinitionId, (id) => is('processDefinitionId', id)),
    taskName: given(filter.taskName, (name) =>
      anyOf(is('name', name), allOf(isUnnamed, is('elementId', name))),
    ),
    candidateGroup: given(filter.candidateGroup, (id) => is('candidateGroup', id)),
    hasCandidateGroup: given(filter.hasCandidateGroup, has('candidateGroups')),
    assignee: given(filter.assignee, (username) => is('assignee', username)),
    hasAssignee: given(filter.hasAssignee, has('assignee')),
    isOverdue: given(filter.isOverdue, (wanted) => (wanted ? isOverdue(now) : isInTime(now))),
    dueBefore: given(filter.dueBefore, isOverdue),
    minPriority: given(filter.minPriority, (value) => where('priority', { operator: '$gte', value })),
    maxPriority: given(filter.maxPriority, (value) => where('priority', { operator: '$lte', value })),
  };
  return Object.values(byField).flat();
}
