/** `grevy modify`: adds tokens to a process instance and ends others, all in one step. */
import type { ModificationResult } from '@grevy/api';
import type { RestClient } from '../../rest/rest-client.js';
import { counted } from '../../terminal/counted.js';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';
import { keyArgument } from '../../terminal/key-argument.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';

interface ModifyOptions extends OutputOptions {
  readonly activate?: readonly string[];
  readonly terminate?: readonly string[];
}

/**
 * Activates and terminates elements of a process instance in one modification.
 * @throws CommandFailure if the number of terminated tokens is lower than the number of elements given with `--terminate`
 */
export async function modify(key: string, rest: RestClient, options: ModifyOptions): Promise<void> {
  const processInstanceKey = keyArgument(key);
  const instructionsOf = (ids: readonly string[] = []) =>
    [...new Set(ids)].map((elementId) => ({ elementId }));
  const activateInstructions = instructionsOf(options.activate);
  const terminateInstructions = instructionsOf(options.terminate);
  if (activateInstructions.length + terminateInstructions.length === 0)
    throw new UsageFailure('Name an element with --activate or --terminate.');
  const result = await rest.send<ModificationResult>(
    'POST',
    `/grevy/process-instances/${processInstanceKey}/modification`,
    { activateInstructions, terminateInstructions },
  );
  const { activatedElements, terminatedElements } = result;
  const text = `Activated ${counted(activatedElements, 'element')}, and terminated ${terminatedElements}.`;
  printResult(options, text, { processInstanceKey, ...result });
  if (terminatedElements < terminateInstructions.length)
    throw new CommandFailure(
      `An element of --terminate had no token. "grevy instance ${processInstanceKey}" shows where the tokens are.`,
    );
}
