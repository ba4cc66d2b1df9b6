/** Checks the views of a person's inbox, with their filters, sorting, paging and counts. */
import { drawWords, hasWords, searchedNamesOf } from './cases.js';
import { USER_TASKS } from './entities/user-tasks.js';
import { itemsOf } from './entity.js';
import { type Check, expectFields, expectItems, pick, read, violation } from './inspection.js';
import { dateOf, type Item, itemIn, itemsIn, listIn, textIn } from './item.js';

const LARGEST_INBOX = 200;

type DrawnFilter = readonly [filter: Item, isWanted: (task: Item) => boolean];

const NO_FILTER: DrawnFilter = [{}, () => true];

export const inbox: Check = async (operation, inspection) => {
  const tasks = itemsOf(USER_TASKS, inspection.history);
  if (tasks.length === 0 || tasks.length > LARGEST_INBOX) return;
  const draw = (...fields: readonly string[]) => {
    const names = tasks.flatMap((task) => fields.flatMap((field) => task[field] ?? []));
    return textIn(pick(names, inspection) ?? 'unknown');
  };
  const [username, group] = [draw('assignee', 'candidateUsers'), draw('candidateGroups')];
  const now = dateOf(inspection.product.nowMs) ?? '';
  const views = viewsOf(tasks, username, group, now);
  const [view = 'all', inView = []] = pick(Object.entries(views), inspection) ?? [];
  const [filter, isWanted] = pick(filtersLike(pick(tasks, inspection) ?? {}, now), inspection) ?? NO_FILTER;
  const namesOf = (task: Item) =>
    [task['name'], task['processName'], ...searchedNamesOf(task, inspection.history)].filter(
      (name) => typeof name === 'string',
    );
  const search = inspection.random() < 0.7 ? '' : drawWords(tasks.flatMap(namesOf), inspection);
  const expected = inView.filter(
    (task) => isWanted(task) && (search === '' || hasWords(namesOf(task), search)),
  );
  const [sort = 'urgency', placeOf = () => []] = pick(Object.entries(ordersAt(now)), inspection) ?? [];
  const body = { view, username, groups: [group], filter, search, sort };
  const query = { operation, body: { ...body, limit: LARGEST_INBOX } };
  const { items, counts, total } = itemIn(await read(query, inspection));
  const listed = expectItems(query, tasksIn(items), expected, USER_TASKS.id);
  const places = listed.map((task) => placeOf(task).join(' '));
  if (places.join() !== [...places].sort().join()) throw violation(query, 'is not in order', places);

  const from = Math.floor(inspection.random() * (listed.length + 1));
  const paged = { operation, body: { ...body, from, limit: 2 } };
  const page = itemIn(await read(paged, inspection));
  expectItems(paged, tasksIn(page['items']), listed.slice(from, from + 2), USER_TASKS.id);
  const count = ({ length }: readonly Item[]) => ({ totalItems: length, hasMoreTotalItems: false });
  for (const each of [total, page['total']]) expectFields(query, itemIn(each), count(expected));
  expectFields(query, itemIn(counts), {
    mine: count(views.mine),
    groups: count(views.groups),
    later: count(views.later),
  });
};

export function isInInbox({ state }: Item): boolean {
  return ['CREATED', 'ASSIGNING', 'UPDATING', 'COMPLETING'].includes(textIn(state));
}

export function taskNameOf({ name, elementId }: Item): string {
  return textIn(name || elementId);
}

function tasksIn(items: Item[string] | undefined): readonly Item[] {
  return itemsIn(items).map(({ task }) => itemIn(task));
}

function isDueBefore({ dueDate }: Item, date: string): boolean {
  return typeof dueDate === 'string' && dueDate < date;
}

/** Returns filters that are built from the values of one task, so that they match something. */
function filtersLike(sample: Item, now: string): readonly DrawnFilter[] {
  const [processId, assignee] = [textIn(sample['processDefinitionId']), textIn(sample['assignee'])];
  const [group = 'unknown'] = listIn(sample['candidateGroups']);
  const priority = Number(sample['priority']);
  const has = sample['assignee'] !== null;
  return [
    NO_FILTER,
    NO_FILTER,
    [{ processDefinitionId: processId }, (task) => task['processDefinitionId'] === processId],
    [{ taskName: taskNameOf(sample) }, (task) => taskNameOf(task) === taskNameOf(sample)],
    [{ candidateGroup: group }, (task) => listIn(task['candidateGroups']).includes(group)],
    [{ hasCandidateGroup: has }, (task) => listIn(task['candidateGroups']).length > 0 === has],
    [{ assignee }, (task) => task['assignee'] === assignee],
    [{ hasAssignee: has }, (task) => (task['assignee'] !== null) === has],
    [{ isOverdue: has }, (task) => isDueBefore(task, now) === has],
    [{ dueBefore: now }, (task) => isDueBefore(task, now)],
    [{ minPriority: priority }, (task) => Number(task['priority']) >= priority],
    [{ maxPriority: priority }, (task) => Number(task['priority']) <= priority],
  ];
}

/** Returns for each sort order a function that gives a task's sort key, as strings that ascend in the expected order. */
function ordersAt(now: string): Readonly<Record<string, (task: Item) => readonly string[]>> {
  const descending = (value: number) => String(Number.MAX_SAFE_INTEGER - value);
  const due = ({ dueDate }: Item) => textIn(dueDate ?? 'never');
  const priority = (task: Item) => [
    descending(Number(task['priority'])),
    due(task),
    textIn(task['creationDate']),
  ];
  return {
    urgency: (task) => [isDueBefore(task, now) ? '0' : '1', ...priority(task)],
    priority,
    dueDate: (task) => [due(task), textIn(task['creationDate'])],
    oldest: ({ creationDate }) => [textIn(creationDate)],
    newest: ({ creationDate }) => [descending(Date.parse(textIn(creationDate)))],
  };
}

function viewsOf(tasks: readonly Item[], username: string, group: string, now: string) {
  const all = tasks.filter(isInInbox);
  const isMine = ({ assignee }: Item) => assignee === username;
  const isOffered = ({ assignee, candidateUsers, candidateGroups }: Item) => {
    const [users, groups] = [listIn(candidateUsers), listIn(candidateGroups)];
    return (
      assignee === null &&
      (users.includes(username) || groups.includes(group) || users.length + groups.length === 0)
    );
  };
  const isLater = ({ followUpDate }: Item) => typeof followUpDate === 'string' && followUpDate > now;
  return {
    all,
    mine: all.filter((task) => isMine(task) && !isLater(task)),
    groups: all.filter((task) => isOffered(task) && !isLater(task)),
    later: all.filter((task) => isLater(task) && (isMine(task) || isOffered(task))),
    done: tasks.filter((task) => task['state'] === 'COMPLETED' && isMine(task)),
  };
}
