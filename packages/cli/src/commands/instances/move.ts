/** `grevy move`: ends an element of a process instance, and starts another in its place. */
import type { ModificationResult } from '@grevy/api';
import type { RestClient } from '../../rest/rest-client.js';
import { CommandFailure } from '../../terminal/failure.js';
import { isInt64, keyArgument } from '../../terminal/key-argument.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';

/**
 * Moves tokens from one element to another.
 * @param from the ID of an element, all of whose tokens move, or the key of one element instance
 * @throws CommandFailure if the source has no token
 */
export async function move(
  key: string,
  from: string,
  to: string,
  rest: RestClient,
  options: OutputOptions,
): Promise<void> {
  const processInstanceKey = keyArgument(key);
  const sourceElementInstruction = isInt64(from)
    ? { sourceType: 'byKey', sourceElementInstanceKey: from }
    : { sourceType: 'byId', sourceElementId: from };
  const { activatedElements } = await rest.send<ModificationResult>(
    'POST',
    `/grevy/process-instances/${processInstanceKey}/modification`,
    { moveInstructions: [{ sourceElementInstruction, targetElementId: to }] },
  );
  if (activatedElements === 0) throw new CommandFailure(`Nothing has moved: no token is at ${from}.`);
  printResult(options, `Moved from ${from} to ${to}`, { processInstanceKey, from, to });
}
