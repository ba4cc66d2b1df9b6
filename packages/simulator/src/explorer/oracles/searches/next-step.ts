/** The next step of an instance, with the instances that it has called. */
import { keyToText } from '@grevy/protocol';
import { INCIDENTS } from './entities/incidents.js';
import { ancestorsOf, scopesOf } from './entities/scopes.js';
import { USER_TASKS } from './entities/user-tasks.js';
import { itemsOf } from './entity.js';
import { type Check, expectItems, pick, read, violation } from './inspection.js';
import { type Item, itemIn, itemsIn, textIn } from './item.js';

export const nextStep: Check = async (operation, inspection) => {
  const { history } = inspection;
  const instances = scopesOf(history).filter(({ value }) => value.bpmnElementType === 'PROCESS');
  const root = pick(instances, inspection);
  if (root === undefined) return;
  const keys = instances
    .filter(({ key }) => ancestorsOf(history, key).includes(root))
    .map(({ key }) => keyToText(key));
  const within = (items: readonly Item[], state: string) =>
    items.filter((item) => item['state'] === state && keys.includes(textIn(item['processInstanceKey'])));
  const tasks = within(itemsOf(USER_TASKS, history), 'CREATED');
  const incidents = within(itemsOf(INCIDENTS, history), 'ACTIVE');
  const query = { operation, path: { processInstanceKey: keyToText(root.key) }, body: { requestTimeout: 0 } };
  const step = itemIn(await read(query, inspection));
  expectItems(query, itemsIn(step['userTasks']), tasks, USER_TASKS.id);
  expectItems(query, itemsIn(step['incidents']), incidents, INCIDENTS.id);
  const running = tasks.length > 0 ? 'USER_TASK' : incidents.length > 0 ? 'INCIDENT' : 'TIMEOUT';
  if (step['status'] !== (root.state === 'ACTIVE' ? running : root.state))
    throw violation(query, 'has a wrong status', step);
};
