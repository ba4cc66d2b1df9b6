/**
 * Formats the paths of fields in an instance's variables for a caller. The paths need masking, because the name of a field may
 * itself contain a masked value.
 */
import { HIDDEN_TEXT } from '../masking/masked-names.js';
import { READ_INSTANCES } from '../search/permissions.js';
import { askOwnerOfInstance, type QueryDefinition } from './query-definition.js';

export interface ShownFieldsQuery {
  readonly processInstanceKey: string;
  readonly variableName: string;
  readonly paths: readonly (readonly string[])[];
}

/**
 * A query that formats paths within a variable, such as `customer.name`, and hides the parts below a masked name. The caller must
 * have checked the permission.
 */
export const SHOWN_FIELDS: QueryDefinition<ShownFieldsQuery, readonly string[]> = {
  permission: READ_INSTANCES,
  run: (_database, { paths }) => paths.map((path) => path.join('.')),
  merge: askOwnerOfInstance,
  async mask(_joined, { processInstanceKey, variableName, paths }, masking) {
    const visible = paths.map((path) => {
      const masked = [variableName, ...path.slice(0, -1)].findIndex((name) => masking.names.has(name));
      return { text: (masked < 0 ? path : [...path.slice(0, masked), HIDDEN_TEXT]).join('.') };
    });
    return [...new Set((await masking.ofInstances(visible, [processInstanceKey])).map(({ text }) => text))];
  },
};
