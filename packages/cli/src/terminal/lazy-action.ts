/** An action whose code is loaded only when its command runs, so that the other commands start fast. */
import type { Command } from 'commander';

/** Returns an action that loads a function and calls it with the command's arguments and options. */
export function lazyAction<Arguments extends unknown[], Options>(
  load: () => Promise<(...parameters: [...Arguments, Options]) => Promise<void> | void>,
) {
  return async function (this: Command): Promise<void> {
    const run = await load();
    await run(...(this.processedArgs as Arguments), this.opts() as Options);
  };
}
