/** Sums the read model's task counts for each group, and sorts the busiest group first. */
import type { GroupWorkload, Workload } from '@grevy/api';
import { joinShares, type WorkloadCounts, type WorkloadShare } from '@grevy/read-model';
import { MAX_WORKLOAD_ROWS } from '../limits.js';

export function workloadOf({ shares, tasks }: WorkloadCounts): Workload {
  const groups = [...Map.groupBy(shares, ({ candidateGroup }) => candidateGroup)].map(workloadOfGroup);
  return {
    groups: busiest(groups, ({ candidateGroup }) => candidateGroup ?? ''),
    hasMoreGroups: groups.length > MAX_WORKLOAD_ROWS,
    tasks: busiest(tasks, ({ processDefinitionId, taskName }) => `${processDefinitionId} ${taskName}`),
    hasMoreTasks: tasks.length > MAX_WORKLOAD_ROWS,
  };
}

function workloadOfGroup([candidateGroup, shares]: [string | null, WorkloadShare[]]): GroupWorkload {
  // Several masked assignees may have the same placeholder as their name, so their task counts are merged into one row.
  const byAssignee = [...Map.groupBy(shares, ({ assignee }) => assignee).values()].map((each) =>
    each.reduce(joinShares),
  );
  const assignees = byAssignee.flatMap((share) =>
    share.assignee === null ? [] : [{ assignee: share.assignee, ...figuresOf(share) }],
  );
  return {
    candidateGroup,
    ...figuresOf(shares.reduce(joinShares)),
    unassigned: byAssignee.find(({ assignee }) => assignee === null)?.open ?? 0,
    assignees: busiest(assignees, ({ assignee }) => assignee),
    hasMoreAssignees: assignees.length > MAX_WORKLOAD_ROWS,
  };
}

function figuresOf({ open, overdue, oldestUserTaskKey, oldestCreationDate }: WorkloadShare) {
  return { open, overdue, oldestUserTaskKey, oldestCreationDate };
}

function busiest<Row extends { readonly open: number }>(
  rows: readonly Row[],
  nameOf: (row: Row) => string,
): readonly Row[] {
  return [...rows]
    .sort((one, other) => other.open - one.open || (nameOf(one) < nameOf(other) ? -1 : 1))
    .slice(0, MAX_WORKLOAD_ROWS);
}
