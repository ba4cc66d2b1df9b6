/** The paths of fields in an instance's variables, as the caller may see them. The name of a field can be a masked value too. */
import { HIDDEN_TEXT } from '../masking/masked-names.js';
import { READ_INSTANCES } from '../search/permissions.js';
import { askOwnerOfInstance, type QueryDefinition } from './query-definition.js';

export interface ShownFieldsQuery {
  readonly processInstanceKey: string;
  readonly variableName: string;
  readonly paths: readonly (readonly string[])[];
}

/** Returns each path with its names joined by dots. The caller must have checked the permission. */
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
