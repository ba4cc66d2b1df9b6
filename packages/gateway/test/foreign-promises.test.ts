// Test runners load code into contexts of their own, whose promises are no instances of this one's `Promise`.
import { runInNewContext } from 'node:vm';
import type { Bus } from '@grevy/protocol';
import { expect, it } from 'vitest';
import type { Authenticate } from '../src/caller.js';
import { openGateway } from '../src/gateway-core.js';
import { GrpcError, StatusCode } from '../src/grpc/status.js';

const NO_BROKERS: Bus = {
  topology: () => undefined,
  onTopologyChange: () => () => undefined,
  onJobsAvailable: () => () => undefined,
  openJobStream: () => ({ close: () => undefined }),
  send: () => Promise.resolve({ kind: 'failed', code: 'NOT_SENT', message: 'There is no broker.' }),
};

it('given an authentication that refuses with a promise of another context, then the call is refused', async () => {
  const refusal = new GrpcError(StatusCode.UNAUTHENTICATED, 'Who are you?');
  const authenticate = runInNewContext('async () => { throw refusal; }', { refusal }) as Authenticate;
  const gateway = openGateway({ bus: NO_BROKERS, authenticate });
  const call = { header: () => undefined, cancelled: false, onCancelled: () => undefined };

  await expect(gateway.calls.unary('Topology', {}, call)).rejects.toBe(refusal);

  await gateway.close(0);
});
