// A role allows the same over gRPC and over `/v2`: whoever is refused at one port does not slip in at the other.
import { Metadata, status } from '@grpc/grpc-js';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { GatewayClient } from '@grevy/test-support/gateway/gateway-client';
import { OidcIssuer } from '@grevy/test-support/mocks/oidc-issuer';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { send } from '@grevy/test-support/rest/rest-calls';

/** Calls of the gateway, and what does the same in `/v2`. */
const SAME = [
  ['Topology', 'GET', '/topology'],
  ['DeployResource', 'POST', '/deployments'],
  ['DeleteResource', 'POST', '/resources/1/deletion'],
  ['CreateProcessInstance', 'POST', '/process-instances'],
  ['CancelProcessInstance', 'POST', '/process-instances/1/cancellation'],
  ['ModifyProcessInstance', 'POST', '/process-instances/1/modification'],
  ['MigrateProcessInstance', 'POST', '/process-instances/1/migration'],
  ['SetVariables', 'PUT', '/element-instances/1/variables'],
  ['CompleteJob', 'POST', '/jobs/1/completion'],
  ['FailJob', 'POST', '/jobs/1/failure'],
  ['ThrowError', 'POST', '/jobs/1/error'],
  ['UpdateJobRetries', 'PATCH', '/jobs/1'],
  ['UpdateJobTimeout', 'PATCH', '/jobs/1'],
  ['ResolveIncident', 'POST', '/incidents/1/resolution'],
  ['PublishMessage', 'POST', '/messages/publication'],
  ['BroadcastSignal', 'POST', '/signals/broadcast'],
  ['EvaluateDecision', 'POST', '/decision-definitions/evaluation'],
] as const;

let issuer: OidcIssuer;
let server: RunningServer;
let client: GatewayClient;

beforeAll(async () => {
  issuer = await OidcIssuer.start();
  const identity = 'ZEEBE_BROKER_GATEWAY_SECURITY_AUTHENTICATION';
  server = await startServer(['--ephemeral'], {
    [`${identity}_MODE`]: 'identity',
    [`${identity}_IDENTITY_ISSUERBACKENDURL`]: issuer.url,
    GREVY_REST_ROLES_CLAIM: 'realm.roles',
    GREVY_REST_ROLES_OPERATOR: 'operator,worker',
  });
  client = new GatewayClient(server.address);
});
afterAll(async () => {
  client.raw.close();
  await server.stop();
  await issuer.stop();
});

async function bearing(role: string): Promise<Metadata> {
  const metadata = new Metadata();
  metadata.set('authorization', `Bearer ${await issuer.token({ role })}`);
  return metadata;
}

describe('over gRPC and over /v2', () => {
  it.each([
    ['nobody', []],
    ['viewer', ['Topology']],
    ['worker', SAME.map(([rpc]) => rpc).filter((rpc) => !/^(Deploy|Delete)Resource$/.test(rpc))],
    ['admin', SAME.map(([rpc]) => rpc)],
  ])('the role %s may do the same', async (role, allowed) => {
    const metadata = await bearing(role);
    const headers = { authorization: String(metadata.get('authorization')[0]) };
    const overGrpc: string[] = [];
    const overHttp: string[] = [];
    for (const [rpc, method, path] of SAME) {
      const code = await client.call(rpc, {}, metadata).then(
        () => status.OK,
        (error: { code: number }) => error.code,
      );
      expect(code).not.toBe(status.UNAUTHENTICATED);
      if (code !== status.PERMISSION_DENIED) overGrpc.push(rpc);
      if ((await send(server, method, path, { headers })).status !== 403) overHttp.push(rpc);
    }
    expect(overGrpc).toEqual(allowed);
    expect(overHttp).toEqual(allowed);
  });

  it('a viewer gets no jobs, and is told why', async () => {
    const metadata = await bearing('viewer');
    for (const rpc of ['ActivateJobs', 'StreamActivatedJobs']) {
      const { ended } = client.open(rpc, { type: 'work', timeout: 1, maxJobsToActivate: 1 }, {}, metadata);
      expect(await ended).toMatchObject({
        code: status.PERMISSION_DENIED,
        details: 'This needs the role operator, but the caller is viewer.',
      });
    }
  });

  it('a caller without a token is refused as without roles', async () => {
    expect(await client.failure('Topology', {})).toMatchObject({ code: status.UNAUTHENTICATED });
  });
});
