// One engine with tenants and roles behind several APIs: without masks, with masks, and with masks as a cluster has it.
import { bearerTokenOf, claimsOf, DEFAULT_IDENTITY, senderOf } from '@grevy/gateway';
import { MergedReadModel, type ReadModel } from '@grevy/read-model';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';

/** Nobody calls it: the tests neither sign in with a browser nor verify tokens. */
const ISSUER = { url: 'http://127.0.0.1', name: undefined, audience: 'zeebe-api' };
export const ROLES = {
  claim: 'role',
  names: { viewer: ['viewer'], operator: ['operator'], admin: ['admin'] },
};

/** The header of a caller. The token has no signature: how tokens are verified is tested with the gateway. */
export function signedIn(claims: { sub: string; role: string; tenants: string[]; expiresAtMs?: number }) {
  return { authorization: `Bearer e30.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.` };
}

/** Each shard knows both partitions, so sums are doubled; what matters here is that every query is split and merged. */
const merged = (readModel: ReadModel) =>
  new MergedReadModel({
    shards: () => [1, 2].map((id) => ({ partitionIds: [id], readModel })),
    onChange: (listener) => readModel.onChange(listener),
    close: () => Promise.resolve(),
  });

/** The options of a server with tenants that goes by the roles in unsigned tokens. */
export function withRoles() {
  const identity = { ...DEFAULT_IDENTITY, issuerBackendUrl: ISSUER.url };
  const browserSignIn = {
    ...ISSUER,
    clientId: 'monitor',
    clientSecret: undefined,
    scopes: [],
    serverAddress: undefined,
  };
  return {
    settings: { multiTenancyEnabled: true, authentication: { mode: 'identity', identity, roles: ROLES } },
    authenticate: (authorization) => {
      const claims = claimsOf(bearerTokenOf(authorization ?? ''));
      return { ...claims, sender: senderOf(claims) };
    },
    rest: { roles: ROLES, browserSignIn },
  };
}

export async function startSecuredApi() {
  const plain = await startEmbeddedApi(withRoles());
  return {
    plain,
    masked: await plain.startOtherGateway({ maskedVariables: ['IB*N'] }),
    cluster: await plain.startOtherGateway({
      maskedVariables: ['iban'],
      replace: ({ readModel }) => ({ readModel: merged(readModel) }),
    }),
    gatewayAddress: plain.gatewayAddress,
    stop: plain.stop,
  };
}
