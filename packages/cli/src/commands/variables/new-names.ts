/**
 * Shows the user which names an edit creates, before it is sent. Nobody can tell a misspelt name from a missing one, so the edit
 * is not rejected. A person at a terminal has to confirm it.
 */
import { formatVariablePath, type VariablePath } from '@grevy/protocol/variable-path';
import { MAX_NAMES_BESIDE_NEW } from '../../limits.js';
import type { RestClient } from '../../rest/rest-client.js';
import { confirmOnTerminal } from '../../terminal/confirm.js';
import { formatText } from '../../terminal/format-text.js';
import type { BatchOptions } from '../instances/batch-operation.js';
import { namesBesideNew } from './stored-types.js';

/** @throws CommandFailure if the user declines */
export async function confirmNewNames(
  paths: readonly VariablePath[],
  processInstanceKeys: readonly string[],
  rest: RestClient,
  options: BatchOptions,
): Promise<void> {
  for (const path of paths) {
    const names = await namesBesideNew(path, processInstanceKeys, rest);
    if (names.length === 0) continue;
    const shown = `${names.slice(0, MAX_NAMES_BESIDE_NEW).join(', ')}${names.length > MAX_NAMES_BESIDE_NEW ? ' and more' : ''}`;
    process.stderr.write(`${formatText(`'${formatVariablePath(path)}' is new, beside ${shown}.`)}\n`);
    if (options.dryRun !== true) await confirmOnTerminal('Create it', options);
  }
}
