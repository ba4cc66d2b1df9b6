/** Checks the incident statistics by error message, by process definition and by hour. */
import { keyToText } from '@grevy/protocol';
import { activeIncidents } from '../entities/incidents.js';
import { type Check, expectItems, pick, readItems } from '../inspection.js';
import { countDistinct, dateOf, type Group, groupsOf, type Item, withFields } from '../item.js';
import { checkSearch } from '../search-check.js';
import { drawHours, startOfHour } from './periods.js';

export const instancesByError: Check = (operation, inspection) => {
  const items = groupsOf(activeIncidents(inspection.history), ({ errorMessage }) => errorMessage).map(
    counted,
  );
  return checkSearch({ operation, items, rules: { id: ['errorHashCode'] }, hasNoCursors: true }, inspection);
};

export const instancesOfErrorByDefinition: Check = async (operation, inspection) => {
  const errors = groupsOf(activeIncidents(inspection.history), ({ errorMessage }) => errorMessage);
  const incidents = pick(errors, inspection);
  if (incidents === undefined) return;
  const requiredFilter = withFields(counted(incidents), ['errorHashCode']);
  const items = groupsOf(incidents, ({ processDefinitionKey }) => processDefinitionKey).map(counted);
  const rules = { id: ['processDefinitionKey'] };
  await checkSearch({ operation, requiredFilter, items, rules, hasNoCursors: true }, inspection);
};

function counted(incidents: Group<Item>): Item {
  const [first] = incidents;
  return {
    ...first,
    errorHashCode: first['incidentErrorHashCode'] ?? null,
    processDefinitionName: first['processDefinitionName'] ?? first['processDefinitionId'] ?? null,
    activeInstancesWithErrorCount: countDistinct(incidents, 'processInstanceKey'),
  };
}

/** Checks the incident groups. Their causes are heuristic, so only the totals for each element and error type are compared. */
export const incidentGroups: Check = async (operation, inspection) => {
  const id = ['processDefinitionKey', 'elementId', 'errorType'];
  const totals = (items: readonly Item[]) =>
    groupsOf(items, (item) => withFields(item, id)).map((group) => ({
      ...withFields(group[0], id),
      activeIncidents: group.reduce((sum, item) => sum + Number(item['activeIncidents'] ?? 1), 0),
    }));
  const query = { operation, query: { limit: '10000' } };
  expectItems(
    query,
    totals(await readItems(query, inspection)),
    totals(activeIncidents(inspection.history)),
    id,
  );
};

/** Checks the number of incidents that were created in each hour. Deleting an instance's history does not change it. */
export const incidentsByHour: Check = async (operation, inspection) => {
  const created = inspection.history.eventsOf('INCIDENT').filter(({ intent }) => intent === 'CREATED');
  const definition =
    inspection.random() < 0.5 ? pick(created, inspection)?.value.processDefinitionKey : undefined;
  const { query: period, includes } = drawHours(inspection);
  const counted = created.filter(
    ({ value, timestamp }) =>
      includes(timestamp) && [undefined, value.processDefinitionKey].includes(definition),
  );
  const expected = groupsOf(counted, ({ timestamp }) => startOfHour(timestamp)).map((group) => ({
    hour: dateOf(startOfHour(group[0].timestamp)),
    created: group.length,
  }));
  const query = {
    operation,
    query: { ...period, ...(definition !== undefined && { processDefinitionKey: keyToText(definition) }) },
  };
  expectItems(query, await readItems(query, inspection), expected, ['hour']);
};
