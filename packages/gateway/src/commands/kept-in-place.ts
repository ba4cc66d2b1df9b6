/** Lets a program send the values of a form back as it has read them, with the placeholders of masked values (ADR 139). */
import { mayHaveHiddenPart, PLACEHOLDER, PLACEHOLDER_REJECTION } from '@grevy/protocol/masked-placeholder';
import { invalidArgument } from '../errors.js';

/**
 * Returns the `keptValues` with which each placeholder stands for the value that is stored in its place.
 * @throws GrpcError (INVALID_ARGUMENT) for a placeholder in a longer string, or in a list, whose rows may have moved
 */
export function keptInPlace(variables: string): string {
  const kept: Record<string, string> = {};
  // The cast is safe, because variables are a JSON object. The traversal uses a stack, because values may be deeply nested.
  const open = Object.entries(JSON.parse(variables) as Record<string, unknown>).map(([variable, value]) => ({
    variable,
    pointer: pointerStep(variable),
    value,
  }));
  for (const { variable, pointer, value } of open) {
    if (value === PLACEHOLDER) kept[pointer] = pointer;
    else if (typeof value === 'object' && value !== null && !Array.isArray(value))
      for (const [name, field] of Object.entries(value))
        open.push({ variable, pointer: pointer + pointerStep(name), value: field });
    else if (mayHaveHiddenPart(JSON.stringify(value)))
      throw invalidArgument(`In the variable '${variable}', ${PLACEHOLDER_REJECTION}`);
  }
  return JSON.stringify(kept);
}

function pointerStep(name: string): string {
  return `/${name.replaceAll('~', '~0').replaceAll('/', '~1')}`;
}
