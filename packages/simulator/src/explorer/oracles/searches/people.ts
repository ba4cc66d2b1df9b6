/** Checks that the directory of people shows only the stored names of users and groups. */
import { identitiesOf } from './entities/identities.js';
import { USER_TASKS } from './entities/user-tasks.js';
import { itemsOf } from './entity.js';
import { type Check, type Inspection, pick, read, violation } from './inspection.js';
import { type Item, itemIn, itemsIn, textIn } from './item.js';

export const storedNames: Check = async (operation, inspection) => {
  const idsOf = (type: string) =>
    [...inspection.history.computed(identitiesOf).entities.keys()]
      .filter((name) => name.startsWith(`${type}:`))
      .map((name) => name.slice(type.length + 1));
  const query = { operation, body: { usernames: [...idsOf('USER'), 'unknown'], groupIds: idsOf('GROUP') } };
  const { users, groups } = itemIn(await read(query, inspection));
  const wrong =
    itemsIn(users).find((each) => !isStored('USER', each, inspection)) ??
    itemsIn(groups).find((each) => !isStored('GROUP', each, inspection));
  if (wrong !== undefined) throw violation(query, 'has a name that is not stored', wrong);
};

export const listedPeople: Check = async (operation, inspection) => {
  const query = { operation, body: {} };
  const wrong = itemsIn(itemIn(await read(query, inspection))['items']).find(
    (each) =>
      each['name'] !== null && !isStored('USER', { ...each, id: textIn(each['username']) }, inspection),
  );
  if (wrong !== undefined) throw violation(query, 'has a name that is not stored', wrong);
};

export const recipients: Check = async (operation, inspection) => {
  const task = pick(itemsOf(USER_TASKS, inspection.history), inspection);
  if (task === undefined) return;
  const query = { operation, body: { userTaskKeys: [textIn(task['userTaskKey'])] } };
  const { items, isComplete } = itemIn(await read(query, inspection));
  const wrong = itemsIn(items).find((each) => !isStored(textIn(each['type']), each, inspection));
  if (isComplete === true && wrong !== undefined) throw violation(query, 'offers somebody unknown', wrong);
};

function isStored(type: string, { id, name }: Item, { history }: Inspection): boolean {
  const stored = history.computed(identitiesOf).entities.get(`${type}:${textIn(id)}`);
  return stored !== undefined && (stored['name'] || null) === name;
}
