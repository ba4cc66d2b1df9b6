/** Keeps the placeholder of a masked value out of variables that are stored as they are. A person may have copied it. */
import type { ServerHealth } from '@grevy/api';
import type { GrevyClient } from '@grevy/client';
import { hasPlaceholder, mayHaveHiddenPart } from '@grevy/protocol/masked-placeholder';
import type { RestClient } from '../rest/rest-client.js';

/** The connection over which a command does its work. */
export type Server = Pick<GrevyClient, 'topology'> | Pick<RestClient, 'send'>;

/**
 * Returns whether the variables contain the placeholder of a masked value. The server is queried only if the text may contain
 * one. If the server cannot say whether it has masks, only a whole value counts.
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
