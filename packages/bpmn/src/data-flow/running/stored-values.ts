/**
 * Compares the stored values of an instance with the inputs in the contract. This is needed because no model describes what an
 * older release has stored.
 */
import { guardsIn } from '../origins.js';
import { kindsOf, type Shape } from '../shape.js';
import { formatKinds } from '../violations/misfits.js';
import type { Need } from './needs.js';
import type { Outlook } from './outlook.js';

type Path = readonly string[];

export interface StoredMisfit {
  readonly name: string;
  /** The needed and the stored type, or undefined if the field is missing altogether. */
  readonly types?: { readonly needed: string; readonly stored: string };
}

/**
 * Returns the paths of all variables and fields that the contract demands as inputs, whose types an instance's state has to
 * include.
 */
export function pathsOf(needs: readonly Need[]): readonly Path[] {
  const below = (path: Path, shape: Shape | undefined): readonly Path[] => [
    path,
    ...[...(shape?.object?.fields ?? [])].flatMap(([name, field]) => below([...path, name], field.shape)),
  ];
  const paths = needs.flatMap(({ name, input }) => below([name], input?.shape));
  return [...new Map(paths.map((path) => [JSON.stringify(path), path])).values()];
}

export function storedMisfits(need: Need, outlook: Outlook): readonly StoredMisfit[] {
  const values = outlook.state.values?.filter(({ path }) => path[0] === need.name) ?? [];
  if (need.input === undefined || values.length === 0 || !outlook.reaches(need)) return [];
  // If a gateway's condition tests a variable path for null, a null or missing value there is not reported. The gateway may route
  // such instances around the worker that needs the value.
  const tested = guardsIn([...need.origins.values()].flat()).flatMap(({ nonNull }) => nonNull);
  const misfitsAt = (path: Path, shape: Shape, isOptional = false): readonly StoredMisfit[] => {
    const name = path.join('.');
    const isTested = tested.some((each) => path.every((key, at) => each[at] === key));
    const type = values.find((value) => value.path.join('.') === name)?.type;
    if (type === undefined) return isOptional || isTested ? [] : [{ name }];
    if (type === 'unknown' || shape.scalars.has('unknown')) return [];
    if (type === 'null' ? !shape.scalars.has(type) && !isTested : !kindsOf(shape).has(type))
      return [
        {
          name,
          types: {
            needed: formatKinds(kindsOf(shape)),
            stored: type === 'null' ? type : formatKinds([type]),
          },
        },
      ];
    const fields = type === 'object' ? [...(shape.object?.fields ?? [])] : [];
    return fields.flatMap(([key, field]) => misfitsAt([...path, key], field.shape, field.isOptional));
  };
  const misfits = misfitsAt([need.name], need.input.shape);
  return misfits.length > 0 && outlook.arrivesUnwritten(need) ? misfits : [];
}
