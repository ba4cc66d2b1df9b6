/** Finds the number of the multi-instance item in which each incident occurred. The user needs that number to edit the item. */
import type { ElementInstance, Incident, SearchPage, Variable } from '@grevy/api';
import { MAX_LISTED_ROWS } from '../../limits.js';
import { type RestClient, undefinedIfRejected } from '../../rest/rest-client.js';

/** Returns the item numbers by incident key. The map is empty if the user may not read variables. */
export async function itemNumbersOf(
  incidents: readonly Incident[],
  rest: RestClient,
): Promise<ReadonlyMap<string, string>> {
  const countersOf = (filter: object, limit?: number) =>
    rowsOf<Variable>(rest, '/variables/search', { name: 'loopCounter', ...filter }, limit);
  const numbers = new Map<string, string>();
  const processInstanceKey = { $in: [...new Set(incidents.map((each) => each.processInstanceKey))] };
  if (incidents.length === 0 || (await countersOf({ processInstanceKey }, 1)).length === 0) return numbers;
  // A search reads all variables of its instances. So all incidents climb through their scopes together, one level at a time.
  let open = incidents.map((incident) => ({ incident, scopeKey: incident.elementInstanceKey }));
  const keys = () => ({ $in: [...new Set(open.map(({ scopeKey }) => scopeKey))] });
  while (open.length > 0) {
    const counters = await countersOf({ processInstanceKey, scopeKey: keys() });
    const counterOf = new Map(counters.map(({ scopeKey, value }) => [scopeKey, value]));
    for (const { incident, scopeKey } of open)
      numbers.set(incident.incidentKey, counterOf.get(scopeKey) ?? '');
    open = open.filter(
      ({ incident, scopeKey }) => !counterOf.has(scopeKey) && scopeKey !== incident.processInstanceKey,
    );
    if (open.length === 0) break;
    const elements = await rowsOf<ElementInstance>(rest, '/element-instances/search', {
      elementInstanceKey: keys(),
    });
    const parentOf = new Map(elements.map((each) => [each.elementInstanceKey, each.elementInstanceScopeKey]));
    open = open.flatMap(({ incident, scopeKey: inner }) => {
      const scopeKey = parentOf.get(inner);
      return scopeKey === undefined ? [] : { incident, scopeKey };
    });
  }
  return numbers;
}

/** A rejected search finds nothing, because the incidents are also listed without their numbers. */
async function rowsOf<Row>(
  rest: RestClient,
  path: string,
  filter: object,
  limit = MAX_LISTED_ROWS,
): Promise<readonly Row[]> {
  const search = rest.send<SearchPage<Row>>('POST', path, { filter, page: { limit } });
  return (await search.catch(undefinedIfRejected()))?.items ?? [];
}
