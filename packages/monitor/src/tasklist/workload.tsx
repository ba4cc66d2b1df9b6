/** The workload page, which counts the open and overdue tasks of each group and its assignees. Each number links to its tasks. */
import type { AssigneeWorkload, GroupWorkload, Workload } from '@grevy/api';
import { useState } from 'preact/hooks';
import { Icon } from '../parts/icon.js';
import { LoadingOf } from '../parts/loading.js';
import { useNames, UserName } from '../people/names.js';
import { get } from '../server/request.js';
import { useQuery } from '../server/use-query.js';
import { texts } from '../texts/texts.js';
import { TASKLIST } from './address.js';
import { formatAge, formatDate } from './dates.js';
import { type Filters, toList } from './list-address.js';
import { formatProblem } from './problems.js';
import { useRefresh } from './use-inbox.js';

/** If the table has at most this many rows, all groups start expanded to show their assignees. */
const MAX_UNFOLDED_ROWS = 20;

export function WorkloadPage() {
  const { value, rejection, reload } = useQuery('workload', (signal) =>
    get<Workload>('/grevy/workload', signal),
  );
  useRefresh(reload);
  const words = texts.workload;
  return (
    <main class="workload">
      <h1>{words.title}</h1>
      <p class="soft">{words.about}</p>
      <LoadingOf value={value} rejection={rejection} />
      {rejection !== undefined && <p class="red">{formatProblem(rejection)}</p>}
      {value?.groups.length === 0 && <p>{texts.inbox.empty.all}</p>}
      {value !== undefined && value.groups.length > 0 && <Table groups={value.groups} />}
      {value?.hasMoreGroups === true && <p class="soft">{words.moreGroups(value.groups.length)}</p>}
    </main>
  );
}

function Table({ groups }: { groups: readonly GroupWorkload[] }) {
  const names = useNames();
  const words = texts.workload;
  const rows = groups.reduce((sum, { assignees }) => sum + 1 + assignees.length, 0);
  // Groups are sorted by name. If they were sorted by count, rows would move under the pointer with every change.
  const named = groups
    .map((group) => ({
      group,
      name: group.candidateGroup === null ? words.noGroup : names.group(group.candidateGroup),
    }))
    .sort(
      (one, other) =>
        Number(one.group.candidateGroup === null) - Number(other.group.candidateGroup === null) ||
        one.name.localeCompare(other.name, texts.language),
    );
  return (
    <table>
      <thead>
        <tr>
          {[words.group, words.open, words.unassigned, words.overdue, words.oldest].map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      {named.map(({ group, name }) => (
        <Group
          key={JSON.stringify(group.candidateGroup)}
          group={group}
          name={name}
          startsUnfolded={rows <= MAX_UNFOLDED_ROWS}
        />
      ))}
    </table>
  );
}

function Group({
  group,
  name,
  startsUnfolded,
}: {
  group: GroupWorkload;
  name: string;
  startsUnfolded: boolean;
}) {
  const [isUnfolded, setUnfolded] = useState(startsUnfolded);
  const names = useNames();
  const filters = { group: group.candidateGroup };
  const assignees = (isUnfolded ? [...group.assignees] : []).sort((one, other) =>
    names.user(one.assignee).localeCompare(names.user(other.assignee), texts.language),
  );
  return (
    <tbody>
      <tr class="group">
        <th scope="row">
          {group.assignees.length === 0 ? (
            <bdi>{name}</bdi>
          ) : (
            <button type="button" aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
              <Icon name="right" size={11} />
              <bdi>{name}</bdi>
            </button>
          )}
        </th>
        <Figures figures={group} filters={filters} name={name} />
      </tr>
      {assignees.map((each) => (
        <tr key={each.assignee}>
          <th scope="row">
            <UserName username={each.assignee} />
          </th>
          <Figures
            figures={each}
            filters={{ ...filters, assignee: each.assignee }}
            name={`${name}, ${names.user(each.assignee)}`}
          />
        </tr>
      ))}
      {isUnfolded && group.hasMoreAssignees && (
        <tr>
          <td class="soft" colSpan={5}>
            {texts.workload.moreAssignees(assignees.length)}
          </td>
        </tr>
      )}
    </tbody>
  );
}

interface FiguresProps {
  readonly figures: GroupWorkload | AssigneeWorkload;
  readonly filters: Filters;
  /** The row's name. It goes into the links' labels, because screen readers list links without their rows. */
  readonly name: string;
}

function Figures({ figures, filters, name }: FiguresProps) {
  const words = texts.workload;
  const count = (value: number, title: string, more: Filters, style = '') => {
    if (value === 0) return <span class="soft">0</span>;
    const text = value.toLocaleString(texts.language);
    const to = toList({ view: 'all', filters: { ...filters, ...more } });
    return (
      <a class={`link ${style}`} href={to} aria-label={`${name}, ${title}: ${text}`}>
        {text}
      </a>
    );
  };
  const age = formatAge(figures.oldestCreationDate);
  return (
    <>
      <td>{count(figures.open, words.open, {})}</td>
      <td>{'unassigned' in figures && count(figures.unassigned, words.unassigned, { assignee: null })}</td>
      <td>{count(figures.overdue, words.overdue, { due: 'overdue' }, 'red')}</td>
      <td>
        <a
          class="link"
          href={toList({ view: 'all', filters, sort: 'oldest' }, `${TASKLIST}/${figures.oldestUserTaskKey}`)}
          title={formatDate(figures.oldestCreationDate)}
          aria-label={`${name}, ${words.oldest}: ${age}`}
        >
          {age}
        </a>
      </td>
    </>
  );
}
