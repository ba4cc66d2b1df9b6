/** The views of a person's inbox, and their counts. */
import { USER_TASKS } from './entities/user-tasks.js';
import { itemsOf } from './entity.js';
import { type Check, expectFields, expectItems, pick, read } from './inspection.js';
import { dateOf, type Item, itemIn, itemsIn, listIn, textIn } from './item.js';

const LARGEST_INBOX = 200;

export const inbox: Check = async (operation, inspection) => {
  const tasks = itemsOf(USER_TASKS, inspection.history);
  if (tasks.length === 0 || tasks.length > LARGEST_INBOX) return;
  const draw = (...fields: readonly string[]) => {
    const names = tasks.flatMap((task) => fields.flatMap((field) => task[field] ?? []));
    return textIn(pick(names, inspection) ?? 'unknown');
  };
  const [username, group] = [draw('assignee', 'candidateUsers'), draw('candidateGroups')];
  const views = viewsOf(tasks, username, group, dateOf(inspection.product.nowMs) ?? '');
  const [view = 'all', expected = []] = pick(Object.entries(views), inspection) ?? [];
  const query = { operation, body: { view, username, groups: [group], limit: LARGEST_INBOX } };
  const { items, counts } = itemIn(await read(query, inspection));
  expectItems(
    query,
    itemsIn(items).map(({ task }) => itemIn(task)),
    expected,
    USER_TASKS.id,
  );
  const count = ({ length }: readonly Item[]) => ({ totalItems: length, hasMoreTotalItems: false });
  expectFields(query, itemIn(counts), {
    mine: count(views.mine),
    groups: count(views.groups),
    later: count(views.later),
  });
};

function viewsOf(tasks: readonly Item[], username: string, group: string, now: string) {
  const all = tasks.filter(({ state }) =>
    ['CREATED', 'ASSIGNING', 'UPDATING', 'COMPLETING'].includes(textIn(state)),
  );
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
