/** What the commands have in common that work on the data of a server which does not run. */
import { ConfigurationError } from '@grevy/configuration';
import { messageOf } from '@grevy/protocol/message-of';
import { configurationSources, loadConfiguration } from '@grevy/server/configuration';
import { restrictUmask } from '@grevy/runtime';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';

export interface StoppedServerOptions {
  readonly data?: string;
  readonly config?: string;
}

/**
 * The command writes the server's files from here on, so it also takes the server's umask.
 * @throws UsageFailure when the settings are wrong
 */
export function settingsOfServer({ data, config }: StoppedServerOptions) {
  restrictUmask();
  try {
    return loadConfiguration({ ...configurationSources(config, process.env), flags: { '--data': data } })
      .server;
  } catch (error) {
    if (error instanceof ConfigurationError) throw new UsageFailure(error.message, { cause: error });
    throw error;
  }
}

export function failCommand(error: unknown): never {
  throw new CommandFailure(messageOf(error), { cause: error });
}
