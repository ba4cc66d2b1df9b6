/** `grevy secrets`: lists the secret references that models can use. It never shows a secret's value. */
import type { RestClient } from '../../rest/rest-client.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import { joinLines } from '../../terminal/format-text.js';

interface SecretsOptions extends OutputOptions {
  readonly tenant?: string;
}

export async function secrets(rest: RestClient, options: SecretsOptions): Promise<void> {
  const listed = await rest.send<{ readonly references: readonly string[] }>('POST', '/secrets/list', {
    tenantId: options.tenant,
  });
  printResult(options, joinLines(listed.references) || 'No secrets.', listed);
}
