// A certificate that is renewed in place is used without a restart, by servers and by clients.
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GrevyClient, RestTransport } from '@grevy/client';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { hasOpenssl, makeCertificate } from '@grevy/test-support/network/certificates';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { expect, onTestFinished, test } from 'vitest';

const EVENTUALLY = { timeout: 90_000, interval: 500 };

test.skipIf(NATS_SERVER === undefined || !hasOpenssl)(
  'after a renewal, each port has the new certificate, a restarted broker rejoins, and a running client connects',
  async () => {
    const directory = mkdtempSync(join(tmpdir(), 'grevy-renewal-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    // Each certificate is its own CA, so a process with the old one and a process with the new one reject each other.
    makeCertificate(join(directory, 'used'), { host: 'IP:127.0.0.1', validUntil: '20900101000000Z' });
    makeCertificate(join(directory, 'new'), { host: 'IP:127.0.0.1', validUntil: '20910101000000Z' });
    const [certificate, key] = ['certificate.pem', 'key.pem'].map((name) => join(directory, 'used', name));
    const env = { SERVER_SSL_CERTIFICATE: certificate, SERVER_SSL_CERTIFICATEPRIVATEKEY: key };
    for (const prefix of ['ZEEBE_BROKER_NETWORK_SECURITY', 'ZEEBE_BROKER_GATEWAY_SECURITY']) {
      env[`${prefix}_ENABLED`] = 'true';
      env[`${prefix}_CERTIFICATECHAINPATH`] = certificate;
      env[`${prefix}_PRIVATEKEYPATH`] = key;
    }
    const cluster = await RunningCluster.start({ size: 2, partitionsCount: 1, env });
    onTestFinished(() => cluster.destroy());
    const broker = cluster.broker(0);
    const management = new ManagementCalls(broker.managementAddress);
    const expiry = (port: string) =>
      management.metric('grevy_certificate_expiry_timestamp_seconds', { port });
    const years = async () =>
      (await Promise.all(['grpc', 'rest', 'cluster'].map(expiry))).map((at) =>
        new Date(at * 1000).getUTCFullYear(),
      );
    const client = new GrevyClient({
      address: broker.address,
      restAddress: `https://${broker.restAddress}`,
      tls: true,
      caCertificateFile: certificate,
      retry: false,
    });
    onTestFinished(() => client.close());
    const rest = new RestTransport(client.settings, true);
    const restStatus = async () =>
      (await rest.send({ method: 'GET', path: '/topology' }).finally(() => rest.close())).status;
    expect(await restStatus()).toBe(200);

    cpSync(join(directory, 'new', 'certificate.pem'), certificate);
    await expect.poll(() => broker.output(), EVENTUALLY).toContain('The cluster port keeps its certificate');
    await expect.poll(years, EVENTUALLY).toEqual([2090, 2090, 2090]);
    cpSync(join(directory, 'new', 'key.pem'), key);
    await expect.poll(years, EVENTUALLY).toEqual([2091, 2091, 2091]);

    await cluster.kill(1, { withServer: true });
    await cluster.startBroker(1);
    const resources = [{ name: 'orders.bpmn', content: Buffer.from(chargeProcess('orders')) }];
    await expect.poll(() => client.deployResource({ resources }), EVENTUALLY).toHaveProperty('key');
    expect(await restStatus()).toBe(200);
    expect(await management.metric('grevy_nats_restarts_total')).toBe(0);
  },
);
