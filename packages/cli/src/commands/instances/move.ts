/** `grevy move`: ends an element of a process instance, and starts another in its place. */
import type { ModificationDryRun, ModificationResult } from '@grevy/api';
import { type RestClient, RestFailure, undefinedIfRejected } from '../../rest/rest-client.js';
import { counted } from '../../terminal/counted.js';
import { CommandFailure } from '../../terminal/failure.js';
import { isInt64, keyArgument } from '../../terminal/key-argument.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import { idsOf } from './accepted-conflicts.js';

interface MoveOptions extends OutputOptions {
  readonly dryRun?: boolean;
  /** The IDs of the conflicts to accept. An entry may be a comma-separated list. */
  readonly accept?: readonly string[];
}

/**
 * Moves tokens from one element to another.
 * @param from the ID of an element, all of whose tokens move, or the key of one element instance
 * @throws CommandFailure if the source has no token, or if the move has a conflict that is not accepted
 */
export async function move(
  key: string,
  from: string,
  to: string,
  rest: RestClient,
  options: MoveOptions,
): Promise<void> {
  const processInstanceKey = keyArgument(key);
  const path = `/grevy/process-instances/${processInstanceKey}/modification`;
  const sourceElementInstruction = isInt64(from)
    ? { sourceType: 'byKey', sourceElementInstanceKey: from }
    : { sourceType: 'byId', sourceElementId: from };
  const acceptedConflictIds = idsOf(options.accept ?? []);
  const body = { moveInstructions: [{ sourceElementInstruction, targetElementId: to }], acceptedConflictIds };
  const check = async () => {
    const { movedTokens, conflicts } = await rest.send<ModificationDryRun>('POST', `${path}-dry-run`, body);
    const marked = conflicts.map((each) => ({ ...each, accepted: acceptedConflictIds.includes(each.id) }));
    return { movedTokens, conflicts: marked, isRejected: marked.some(({ accepted }) => !accepted) };
  };

  if (options.dryRun === true) {
    const { movedTokens, conflicts, isRejected } = await check();
    if (movedTokens === 0) throw new CommandFailure(`Nothing would move: no token is at ${from}.`);
    const what = `${counted(movedTokens, 'token')} from ${from} to ${to}`;
    const heading = isRejected ? `Moving ${what} would be rejected:` : `This would move ${what}.`;
    const text = [heading, ...formatConflicts(conflicts)].join('\n');
    return printResult(options, text, { processInstanceKey, from, to, movedTokens, conflicts });
  }

  const { activatedElements } = await rest
    .send<ModificationResult>('POST', path, body)
    .catch(async (error: unknown) => {
      // The rejection has only the IDs of the conflicts, so a dry run supplies their descriptions.
      if (!(error instanceof RestFailure) || error.status !== 409) throw error;
      const checked = await check().catch(undefinedIfRejected());
      if (checked?.isRejected !== true) throw error;
      const heading = 'Nothing has moved, because work could be repeated, skipped or stranded:';
      throw new RestFailure(
        [heading, ...formatConflicts(checked.conflicts)].join('\n'),
        error.status,
        error.code,
      );
    });
  if (activatedElements === 0) throw new CommandFailure(`Nothing has moved: no token is at ${from}.`);
  printResult(options, `Moved from ${from} to ${to}`, { processInstanceKey, from, to });
}

function formatConflicts(
  conflicts: readonly (ModificationDryRun['conflicts'][number] & { readonly accepted: boolean })[],
): readonly string[] {
  const openIds = conflicts.flatMap(({ id, accepted }) => (accepted ? [] : id));
  return [
    ...conflicts.map(({ id, message, accepted }) => `  ${message} [${id}]${accepted ? ' (accepted)' : ''}`),
    ...(openIds.length === 0 ? [] : [`To move in spite of the conflicts, add --accept ${openIds.join(',')}`]),
  ];
}
