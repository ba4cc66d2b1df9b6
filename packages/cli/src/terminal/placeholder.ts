/**
 * Prevents a command from storing the placeholder of a masked value, which a user may have copied, as if it were the real value.
 */
import type { ServerHealth } from '@grevy/api';
import type { GrevyClient } from '@grevy/client';
import { hasPlaceholder, mayHaveHiddenPart } from '@grevy/protocol/masked-placeholder';
import type { RestClient } from '../rest/rest-client.js';

/** The connection over which a command does its work. */
export type Server = Pick<GrevyClient, 'topology'> | Pick<RestClient, 'send'>;

/**
 * Returns whether the variables contain the placeholder that the server shows for a masked value. If the server masks values, the
 * placeholder is also detected inside a longer string. If it masks nothing, the result is false. If the server cannot be asked,
 * only a value that equals the placeholder is detected.
 */
export async function wouldStorePlaceholder(variables: string, server: Server | undefined): Promise<boolean> {
  if (!mayHaveHiddenPart(variables)) return false;
  return (server && (await hasMasks(server))) ?? hasPlaceholder(variables);
}

async function hasMasks(server: Server): Promise<boolean | undefined> {
  const answer: Promise<{ readonly hasMasks?: boolean | undefined }> =
    'topology' in server ? server.topology() : server.send<ServerHealth>('GET', '/grevy/health');
  // An error is ignored here, because the command itself reports an unreachable server.
  return (await answer.catch(() => undefined))?.hasMasks;
}
