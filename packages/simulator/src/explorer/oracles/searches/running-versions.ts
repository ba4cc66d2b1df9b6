/**
 * Checks the counts of running instances by process version. The counts must include suspended instances, because the check for
 * breaking changes before a deployment relies on them.
 */
import { PROCESS_INSTANCES } from './entities/process-instances.js';
import { itemsOf } from './entity.js';
import { type Check, expectCounts, type Inspection, pick, readItems, violation } from './inspection.js';
import { groupsOf, type Item, textIn } from './item.js';
import { pathOf } from './search-check.js';

export const runningVersions: Check = async (operation, inspection) => {
  const versions = versionsOf(inspection);
  const tenantId = pick(versions, inspection)?.['tenantId'];
  if (tenantId === undefined) return;
  const query = { operation, query: { tenantId: textIn(tenantId) } };
  const expected = versions.filter((version) => version['tenantId'] === tenantId);
  expectCounts(query, await readItems(query, inspection), expected, ['processDefinitionKey'], ['instances']);
};

export const instanceStates: Check = async (operation, inspection) => {
  const version = pick(versionsOf(inspection), inspection);
  if (version === undefined) return;
  const query = { operation, path: pathOf(operation, version), body: {} };
  const actual = (await readItems(query, inspection)).reduce((sum, { count }) => sum + Number(count), 0);
  const expected = Number(version['instances']);
  if (actual !== expected) throw violation(query, 'has a wrong count', { expected, actual });
};

function versionsOf({ history }: Inspection): readonly Item[] {
  const running = itemsOf(PROCESS_INSTANCES, history).filter(({ endDate }) => endDate === null);
  return groupsOf(running, ({ processDefinitionKey }) => processDefinitionKey).map((group) => ({
    ...group[0],
    instances: group.length,
  }));
}
