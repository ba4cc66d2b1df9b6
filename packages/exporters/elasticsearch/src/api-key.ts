/** Authenticates the requests to a search server with an API key. */
import { readFile } from 'node:fs/promises';
import type { SignRequest } from './search-client.js';
import type { SearchConfiguration } from './search-configuration.js';
import { failedTo } from './server-preparation.js';

/**
 * Returns a function that adds the API key to a request, or undefined if no key is configured. A key file is read for every
 * request, so a renewed key needs no restart.
 */
export function apiKeySigner({
  apiKey,
  apiKeyFile,
}: SearchConfiguration['authentication']): SignRequest | undefined {
  if (apiKey === '' && apiKeyFile === '') return undefined;
  if (apiKey !== '' && apiKeyFile !== '')
    throw new Error(
      "Expected either 'authentication.apiKey' or 'authentication.apiKeyFile', but both are set.",
    );
  return async (_url, _request, headers) => {
    const text =
      apiKey || (await readFile(apiKeyFile, 'utf8').catch(failedTo('read authentication.apiKeyFile')));
    const key = text.trim();
    if (!/^[!-~]+$/.test(key))
      throw new Error(
        'Expected the API key to be one word in UTF-8, either in its encoded form or as ID:KEY.',
      );
    headers['authorization'] = `ApiKey ${key.includes(':') ? btoa(key) : key}`;
  };
}
