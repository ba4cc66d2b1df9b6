/** Chooses among the hosts of a URL, as `targetServerType` says. */
import { messageOf } from '@grevy/protocol/message-of';
import { formatEndpoint } from '@grevy/runtime/outgoing/host-pattern';
import type { ConnectorContext } from '../../connector.js';
import { ConnectorError, ConnectorInputError } from '../../errors.js';
import type { ConnectionSettings, ServerType } from './connection-settings.js';
import { PostgresSession } from './postgres-session.js';

/** For each `targetServerType`, the server roles to look for, in order of preference. */
const ROLES: Readonly<Record<ServerType, readonly ('primary' | 'secondary' | 'any')[]>> = {
  any: ['any'],
  primary: ['primary'],
  master: ['primary'],
  secondary: ['secondary'],
  slave: ['secondary'],
  preferPrimary: ['primary', 'any'],
  preferSecondary: ['secondary', 'any'],
  preferSlave: ['secondary', 'any'],
};

const UNABLE_TO_CONNECT = '08001';

/**
 * Connects to the first host whose role fits `targetServerType`.
 * @throws ConnectorError, which is retryable if a failover may still provide a suitable server
 */
export async function openTargetServer(
  settings: ConnectionSettings,
  context: Pick<ConnectorContext, 'network' | 'signal'>,
): Promise<PostgresSession> {
  const { endpoints, targetServerType } = settings;
  const candidates = new Set(endpoints);
  const reasons: string[] = [];
  for (const role of ROLES[targetServerType]) {
    for (const endpoint of candidates) {
      context.signal.throwIfAborted();
      let session: PostgresSession | undefined;
      try {
        session = await PostgresSession.open({ ...settings, ...endpoint }, context);
        if (role === 'any' || (await session.role()) === role) return session;
        reasons.push(`${formatEndpoint(endpoint)} is not a ${role}`);
        session.close();
      } catch (error) {
        session?.close();
        if (endpoints.length === 1 || error instanceof ConnectorInputError) throw error;
        candidates.delete(endpoint);
        reasons.push(messageOf(error));
      }
    }
  }
  throw new ConnectorError(`No server fits targetServerType=${targetServerType}: ${reasons.join('; ')}`, {
    code: UNABLE_TO_CONNECT,
  });
}
