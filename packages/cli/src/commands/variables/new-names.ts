/**
 * Keeps an edit from creating a misspelt name, beside which the old value would stay in use. A person at a terminal confirms each
 * new name. A script creates only those that a model or the contract names, unless it says `--create`.
 */
import { formatVariablePath, type VariablePath } from '@grevy/protocol/variable-path';
import { MAX_NAMES_BESIDE_NEW } from '../../limits.js';
import type { RestClient } from '../../rest/rest-client.js';
import { asksOnTerminal, confirmOnTerminal } from '../../terminal/confirm.js';
import { CommandFailure } from '../../terminal/failure.js';
import { formatText } from '../../terminal/format-text.js';
import type { BatchOptions } from '../instances/batch-operation.js';
import type { EditOptions } from './edit-arguments.js';
import { namesBesideNew } from './stored-types.js';

interface PlannedEdit {
  readonly processInstanceKeys: readonly string[];
  readonly processDefinitionKeys: readonly string[];
  /** Sends a dry run, and throws its rejection. The server recognizes some mistakes, and can say what was meant. */
  readonly dryRun: () => Promise<unknown>;
}

/** @throws CommandFailure if the user declines, or if nothing shows that a name is meant */
export async function confirmNewNames(
  paths: readonly VariablePath[],
  { processInstanceKeys, processDefinitionKeys, dryRun }: PlannedEdit,
  rest: RestClient,
  options: BatchOptions & EditOptions,
): Promise<void> {
  if (options.create === true || options.force === true) return;
  let isKnown: ((path: VariablePath) => boolean) | undefined;
  for (const path of paths) {
    const names = await namesBesideNew(path, processInstanceKeys, rest);
    if (names === undefined) continue;
    const note = `'${formatVariablePath(path)}' is new${formatNeighbours(names)}`;
    if (!asksOnTerminal(options)) {
      // Reading models takes a large part of the program, which most edits do not need.
      isKnown ??= await (await import('./known-names.js')).knownNamesOf(processDefinitionKeys, rest);
      if (!isKnown(path)) {
        await dryRun();
        throw new CommandFailure(
          `Nothing was changed. ${formatText(note)}, and neither a model nor the contract names it. Check its spelling, or add --create`,
        );
      }
    }
    process.stderr.write(`${formatText(note)}.\n`);
    if (options.dryRun !== true) await confirmOnTerminal('Create it', options);
  }
}

function formatNeighbours(names: readonly string[]): string {
  if (names.length === 0) return '';
  const more = names.length > MAX_NAMES_BESIDE_NEW ? ' and more' : '';
  return `, beside ${names.slice(0, MAX_NAMES_BESIDE_NEW).join(', ')}${more}`;
}
