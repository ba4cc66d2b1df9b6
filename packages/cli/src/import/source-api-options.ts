/** The options of a source that is a REST API, besides `--source-user` and `--source-ca`. */
import type { Command } from 'commander';
import type { RecordSourceFlags } from './record-source-options.js';

export interface SourceApiFlags extends RecordSourceFlags {
  readonly sourceClientId?: string;
  readonly sourceTokenUrl?: string;
  readonly sourceAudience?: string;
  readonly sourceScope?: string;
}

export function withSourceApiOptions(command: Command): Command {
  return command
    .option(
      '--source-client-id <id>',
      'OAuth client for the REST API and Tasklist, with its secret in GREVY_SOURCE_CLIENT_SECRET',
    )
    .option('--source-token-url <url>', 'token endpoint for that client')
    .option(
      '--source-audience <audience>',
      'audience of its tokens for the REST API, such as zeebe.camunda.io',
    )
    .option('--source-scope <scope>', 'scope of its tokens');
}
