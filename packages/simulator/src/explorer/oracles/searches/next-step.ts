/** Checks the `next-step` operation for an instance and the instances that it has called. */
import { keyToText } from '@grevy/protocol';
import { INCIDENTS } from './entities/incidents.js';
import { PROCESS_INSTANCES } from './entities/process-instances.js';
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
  const inTree = scopesOf(history).filter(
    ({ value }) => value.bpmnElementType !== 'PROCESS' && keys.includes(keyToText(value.processInstanceKey)),
  );
  const named = pick(inTree, inspection)?.value.elementId;
  const onlyNamed = inspection.random() < 0.5;
  const within = (items: readonly Item[], state: string) =>
    items.filter((item) => item['state'] === state && keys.includes(textIn(item['processInstanceKey'])));
  const counts = (item: Item) => !onlyNamed || item['elementId'] === named;
  const suspended = within(itemsOf(PROCESS_INSTANCES, history), 'SUSPENDED').map(
    (item) => item['processInstanceKey'],
  );
  const tasks = within(itemsOf(USER_TASKS, history), 'CREATED').filter(
    (task) => counts(task) && !suspended.includes(task['processInstanceKey']),
  );
  const incidents = within(itemsOf(INCIDENTS, history), 'ACTIVE').filter(counts);
  const isReached = inTree.some(
    ({ value }) =>
      value.elementId === named &&
      !(onlyNamed && ['USER_TASK', 'MULTI_INSTANCE_BODY'].includes(value.bpmnElementType)),
  );
  const body = { requestTimeout: 0, elementIds: named === undefined ? [] : [named], onlyNamed };
  const query = { operation, path: { processInstanceKey: keyToText(root.key) }, body };
  const step = itemIn(await read(query, inspection));
  expectItems(query, itemsIn(step['userTasks']), tasks, USER_TASKS.id);
  expectItems(query, itemsIn(step['incidents']), incidents, INCIDENTS.id);
  const running =
    tasks.length > 0 ? 'USER_TASK' : incidents.length > 0 ? 'INCIDENT' : isReached ? 'ELEMENT' : 'TIMEOUT';
  if (step['status'] !== (root.state === 'ACTIVE' ? running : root.state))
    throw violation(query, 'has a wrong status', step);
};
