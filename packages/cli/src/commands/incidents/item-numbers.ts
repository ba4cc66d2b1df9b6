/** Finds the number of the multi-instance item in which each incident occurred. The user needs that number to edit the item. */
import type { Incident, SearchPage, Variable } from '@grevy/api';
import { type RestClient, RestFailure } from '../../rest/rest-client.js';
import { sendAll } from '../instances/batch-operation.js';

/** Returns the item numbers by incident key. The map is empty if the user may not read variables. */
export async function itemNumbersOf(
  incidents: readonly Incident[],
  rest: RestClient,
): Promise<ReadonlyMap<string, string>> {
  const counterOf = async (filter: object): Promise<string | undefined> => {
    const query = { filter: { name: 'loopCounter', ...filter }, page: { limit: 1 } };
    return (await rest.send<SearchPage<Variable>>('POST', '/variables/search', query)).items[0]?.value;
  };
  const numbers = new Map<string, string>();
  const processInstanceKey = { $in: [...new Set(incidents.map((each) => each.processInstanceKey))] };
  try {
    if (incidents.length === 0 || (await counterOf({ processInstanceKey })) === undefined) return numbers;
  } catch (error) {
    if (error instanceof RestFailure) return numbers;
    throw error;
  }
  const read = async ({ incidentKey, elementInstanceKey }: Incident) =>
    numbers.set(incidentKey, (await counterOf({ effectiveIn: elementInstanceKey })) ?? '');
  await sendAll(incidents, read, 'incidentKey', { json: true });
  return numbers;
}
