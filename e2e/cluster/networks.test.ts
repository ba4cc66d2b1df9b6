// Brokers find each other and replicate over the networks that operators give them.
import { mkdtempSync, rmSync } from 'node:fs';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { hasOpenssl, makeCertificate } from '@grevy/test-support/network/certificates';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import {
  NATS_SERVER,
  RunningCluster,
  type ClusterOptions,
} from '@grevy/test-support/cluster/running-cluster';
import { topologyOf } from '@grevy/test-support/cluster/seen-topology';

const hasIpv6 = Object.values(networkInterfaces())
  .flat()
  .some((found) => found?.address === '::1');
if (!hasIpv6) console.log('A cluster over IPv6 is skipped: this machine does not have the address ::1');
if (!hasOpenssl) console.log('A cluster with TLS is skipped: there is no openssl to make certificates with');

/** Nothing is confirmed before both brokers have it. */
async function expectTwoBrokersToWork(options: Partial<ClusterOptions>): Promise<void> {
  const cluster = await RunningCluster.start({ size: 2, partitionsCount: 1, ...options });
  onTestFinished(() => cluster.destroy());
  const calls = new GatewayCalls(cluster.broker(1).address);
  onTestFinished(() => calls.close());

  await expect.poll(async () => (await topologyOf(calls)).brokers).toEqual([0, 1]);
  const resources = [{ name: 'orders.bpmn', content: Buffer.from(chargeProcess('orders')) }];
  await expect.poll(() => calls.call('DeployResource', { resources })).toHaveProperty('key');
  const variables = JSON.stringify({ large: 'x'.repeat(1_500_000) });
  await expect
    .poll(() => calls.call('CreateProcessInstance', { bpmnProcessId: 'orders', version: -1, variables }))
    .toMatchObject({ bpmnProcessId: 'orders' });
}

describe.skipIf(NATS_SERVER === undefined)('brokers form a cluster', () => {
  test.skipIf(!hasOpenssl)('with TLS, and with compression in their settings', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'grevy-cluster-tls-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const files = join(directory, 'brokers');
    makeCertificate(files, { host: 'IP:127.0.0.1' });

    await expectTwoBrokersToWork({
      env: {
        ZEEBE_BROKER_NETWORK_SECURITY_ENABLED: 'true',
        ZEEBE_BROKER_NETWORK_SECURITY_CERTIFICATECHAINPATH: join(files, 'certificate.pem'),
        ZEEBE_BROKER_NETWORK_SECURITY_PRIVATEKEYPATH: join(files, 'key.pem'),
        ZEEBE_BROKER_CLUSTER_MESSAGECOMPRESSION: 'SNAPPY',
      },
    });
  });

  test.skipIf(!hasIpv6)('over IPv6', async () => {
    await expectTwoBrokersToWork({
      contactHost: '[::1]',
      env: { ZEEBE_BROKER_NETWORK_INTERNALAPI_HOST: '::1' },
    });
  });
});
