/** Shared code of the commands that work on the data of a stopped server. */
import { ConfigurationError } from '@grevy/configuration';
import { messageOf } from '@grevy/protocol/message-of';
import { configurationSources, loadConfiguration } from '@grevy/server/configuration';
import { restrictUmask } from '@grevy/runtime';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';

export interface StoppedServerOptions {
  readonly data?: string;
  readonly config?: readonly string[];
}

/**
 * Loads the server's settings. It also sets the server's umask, because the command goes on to write the server's files.
 * @throws UsageFailure if the settings are invalid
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
