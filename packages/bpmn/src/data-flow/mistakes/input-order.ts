/**
 * Finds input mappings that read another mapping's target before it has a value. This can happen although the lines are in the
 * right order. For example, all mappings to `body.a`, `body.b` and so on are evaluated together, at the position of the first one
 * (spec 10 §5.3.1).
 */
import type { DataFlow, PlacedRead } from '../data-flow.js';
import type { Assignment } from '../element-data.js';
import type { Mistake } from './mistake.js';

export function* inputOrderMistakes({ reads, models }: DataFlow): Generator<Mistake> {
  for (const placed of reads) {
    if (placed.text?.xml.localName !== 'input') continue;
    if (!models.budget.spend((placed.by?.assignments.length ?? 0) / 8)) return;
    const mistake = mistakeOf(placed);
    if (mistake !== undefined) yield mistake;
  }
}

function mistakeOf({ read, by, text, place }: PlacedRead): Mistake | undefined {
  // A read that finds an outer variable is not reported, because that variable may be the intended one.
  if (read.kind !== 'variable' || read.found !== undefined || read.isGuarded || read.mayBeField)
    return undefined;
  const inputs = by?.assignments.filter(({ kind }) => kind === 'input') ?? [];
  const reader = inputs.find(({ source }) => source === text);
  if (reader === undefined) return undefined;
  const paths = outerPathsOf(reader, read.name);
  // This mapping reads a variable that has no value yet. Find another input mapping that writes the variable, because the author
  // probably meant that value. Ignore mappings such as `order.id` to `order.id`, which show that an outer variable of that name
  // exists.
  const meant = inputs.find(
    (each) =>
      each !== reader &&
      each.variable === read.name &&
      paths.some((path) => overlap(path.slice(1), each.path)) &&
      outerPathsOf(each, each.variable).length === 0,
  );
  if (meant === undefined) return undefined;
  const isWrittenBefore = inputs.indexOf(meant) < inputs.indexOf(reader);
  if (!isWrittenBefore && reader.path.length === 0) return undefined;
  const remedy =
    meant.variable === reader.variable
      ? `Map the value to a variable of its own, above the first mapping to '${reader.variable}'.`
      : `Move that mapping above the first one to '${reader.variable}'.`;
  return {
    kind: 'input-order',
    place,
    message: `The input '${targetOf(reader)}' reads '${targetOf(meant)}' before that input has a value, and gets null: all mappings to '${reader.variable}' are evaluated together, in the place of the first. ${remedy}`,
    isCertain: isWrittenBefore,
  };
}

/** Returns the paths that a mapping reads from the variable `name` and that no earlier input mapping supplies. */
function outerPathsOf({ target }: Assignment, name: string): readonly (readonly string[])[] {
  return (
    target?.reads.flatMap((read) =>
      read.target === undefined && read.path[0] === name ? [read.path] : [],
    ) ?? []
  );
}

/** Whether one path begins with the other. */
function overlap(one: readonly string[], other: readonly string[]): boolean {
  return one.every((name, index) => index >= other.length || name === other[index]);
}

function targetOf({ variable, path }: Assignment): string {
  return [variable, ...path].join('.');
}
