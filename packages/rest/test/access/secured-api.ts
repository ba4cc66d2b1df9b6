// One engine with tenants and roles behind several APIs: without masks, with masks, and with masks as a cluster has it.
import { Broker } from '@grevy/broker';
import { bearerTokenOf, claimsOf, DEFAULT_IDENTITY, senderOf, startGateway } from '@grevy/gateway';
import { MergedReadModel, startReadModel, type ReadModel } from '@grevy/read-model';
import { startRestApi } from '@grevy/rest';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { pino } from 'pino';
import { documentsInMemory, serverStateOf } from '@grevy/test-support/server/embedded-api';

/** Nobody calls it: the tests neither sign in with a browser nor verify tokens. */
const ISSUER = { url: 'http://127.0.0.1', name: undefined, audience: 'zeebe-api' };
const ROLES = { claim: 'role', names: { viewer: ['viewer'], operator: ['operator'], admin: ['admin'] } };

/** The header of a caller. The token has no signature: how tokens are verified is tested with the gateway. */
export function signedIn(claims: { sub: string; role: string; tenants: string[]; expiresAtMs?: number }) {
  return { authorization: `Bearer e30.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.` };
}

export async function startSecuredApi() {
  const logger = pino({ level: 'silent' });
  const runtime = SYSTEM_RUNTIME;
  const { readModel, exporter, close } = await startReadModel({ directory: undefined, runtime });
  const broker = await Broker.start({
    dataDirectory: undefined,
    partitionCount: 2,
    threads: false,
    version: '8.3.13',
    advertisedHost: '127.0.0.1',
    advertisedPort: 26501,
    exporters: [exporter],
    logger,
  });
  const identity = { ...DEFAULT_IDENTITY, issuerBackendUrl: ISSUER.url };
  const gateway = await startGateway({
    bus: broker.bus,
    host: '127.0.0.1',
    port: 0,
    logger,
    settings: { multiTenancyEnabled: true, authentication: { mode: 'identity', identity, roles: ROLES } },
    authenticate: (authorization) => {
      const claims = claimsOf(bearerTokenOf(authorization ?? ''));
      return { ...claims, sender: senderOf(claims) };
    },
  });
  const serve = async (shown: ReadModel, maskedVariables: string[]) => {
    const api = await startRestApi({
      ...{
        host: '127.0.0.1',
        port: 0,
        mayUseOtherPort: false,
        hostNames: [],
        hasSignIn: true,
        isReadOnly: false,
      },
      ...{ gateway: gateway.services, readModel: shown, roles: ROLES, maskedVariables, runtime, logger },
      browserSignIn: {
        ...ISSUER,
        clientId: 'monitor',
        clientSecret: undefined,
        scopes: [],
        serverAddress: undefined,
      },
      documents: documentsInMemory(),
      server: serverStateOf(broker),
    });
    return { ...api, restAddress: `127.0.0.1:${api.address.port}` };
  };
  // Each shard knows both partitions, so sums are doubled; what matters here is that every query is split and merged.
  const merged = new MergedReadModel({
    shards: () => [1, 2].map((id) => ({ partitionIds: [id], readModel })),
    onChange: (listener) => readModel.onChange(listener),
    close: () => Promise.resolve(),
  });
  const apis = {
    plain: await serve(readModel, []),
    masked: await serve(readModel, ['IB*N']),
    cluster: await serve(merged, ['iban']),
  };
  return {
    ...apis,
    gatewayAddress: `127.0.0.1:${gateway.address.port}`,
    async stop() {
      for (const api of Object.values(apis)) await api.close(0);
      await gateway.close(0);
      await broker.close();
      await close();
    },
  };
}
