/**
 * Runs CLI commands against the REST API. The REST client is loaded only when such a command runs, so that the other commands
 * start fast.
 */
import type { Command } from 'commander';
import { FlagValues } from '../terminal/flag-options.js';
import type { RestClient } from './rest-client.js';

export async function onRest(command: Command, use: (rest: RestClient) => Promise<void>): Promise<void> {
  const { withRest } = await import('./with-rest.js');
  await withRest(FlagValues.of(command), use);
}

/** Returns an action that loads a function and calls it with the command's arguments, a REST client and the options. */
export function restAction<Arguments extends unknown[], Options>(
  load: () => Promise<(...parameters: [...Arguments, RestClient, Options]) => Promise<void>>,
) {
  return async function (this: Command): Promise<void> {
    const run = await load();
    await onRest(this, (rest) => run(...(this.processedArgs as Arguments), rest, this.opts() as Options));
  };
}
