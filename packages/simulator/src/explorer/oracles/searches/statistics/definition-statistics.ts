/** Checks the statistics of running instances and open message subscriptions, by process and by version. */
import { MESSAGE_SUBSCRIPTIONS } from '../entities/message-subscriptions.js';
import { PROCESS_DEFINITIONS } from '../entities/process-definitions.js';
import { PROCESS_INSTANCES } from '../entities/process-instances.js';
import { itemsOf } from '../entity.js';
import { matching } from '../filter.js';
import type { History } from '../history.js';
import { type Check, pick } from '../inspection.js';
import { countDistinct, groupsOf, type Item, lastOf, withFields } from '../item.js';
import { checkQuery, checkSearch, drawFilter } from '../search-check.js';

export const instancesByProcess: Check = (operation, inspection) => {
  const { history } = inspection;
  const id = ['processDefinitionId', 'tenantId'];
  const items = groupsOf(versionsOf(history), (version) => withFields(version, id)).map((versions) => ({
    ...versions[0],
    ...instanceCounts(versions, history),
    latestProcessDefinitionName: lastOf(versions)['name'] ?? null,
    hasMultipleVersions: versions.length > 1,
  }));
  return checkSearch({ operation, items, rules: { id }, hasNoCursors: true }, inspection);
};

export const instancesByVersion: Check = async (operation, inspection) => {
  const { history } = inspection;
  const sample = pick(itemsOf(PROCESS_DEFINITIONS, history), inspection);
  if (sample === undefined) return;
  const requiredFilter = withFields(sample, ['processDefinitionId']);
  const items = matching(versionsOf(history), requiredFilter, PROCESS_DEFINITIONS).map((version) => ({
    ...version,
    ...instanceCounts([version], history),
    processDefinitionName: version['name'] ?? null,
    processDefinitionVersion: version['version'] ?? null,
  }));
  const rules = { id: ['processDefinitionKey'] };
  await checkSearch({ operation, requiredFilter, items, rules, hasNoCursors: true }, inspection);
};

/**
 * Returns the definitions that the statistics list, in order of version. A deleted definition is included while it has running
 * instances.
 */
function versionsOf(history: History): readonly Item[] {
  return itemsOf(PROCESS_DEFINITIONS, history)
    .filter((version) => version['state'] !== 'DELETED' || runningIn([version], history).length > 0)
    .sort((one, other) => Number(one['version']) - Number(other['version']));
}

function runningIn(versions: readonly Item[], history: History): readonly Item[] {
  const keys = versions.map(({ processDefinitionKey = null }) => processDefinitionKey);
  const filter = { state: 'ACTIVE', processDefinitionKey: { $in: keys } };
  return matching(itemsOf(PROCESS_INSTANCES, history), filter, PROCESS_INSTANCES);
}

function instanceCounts(versions: readonly Item[], history: History): Item {
  const running = runningIn(versions, history);
  const withIncident = running.filter(({ hasIncident }) => hasIncident === true).length;
  return {
    activeInstancesWithIncidentCount: withIncident,
    activeInstancesWithoutIncidentCount: running.length - withIncident,
  };
}

export const subscriptionsByVersion: Check = async (operation, inspection) => {
  const open = itemsOf(MESSAGE_SUBSCRIPTIONS, inspection.history).filter(({ isOpen }) => isOpen === true);
  const requiredFilter = inspection.random() < 0.5 ? {} : drawFilter(operation, open, inspection.random);
  const found = matching(open, requiredFilter, MESSAGE_SUBSCRIPTIONS);
  const items = groupsOf(found, ({ processDefinitionKey }) => processDefinitionKey).map((group) => ({
    ...group[0],
    activeSubscriptions: group.length,
    processInstancesWithActiveSubscriptions: countDistinct(
      group.filter(({ processInstanceKey }) => processInstanceKey !== null),
      'processInstanceKey',
    ),
  }));
  await checkQuery(
    { operation, requiredFilter, items, rules: { id: ['processDefinitionKey'] } },
    {},
    [],
    inspection,
  );
};
