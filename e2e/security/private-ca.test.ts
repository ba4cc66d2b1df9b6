// A cluster whose root is only in `ca.crt`, as cert-manager writes it.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { hasOpenssl } from '@grevy/test-support/network/certificates';
import { deployed } from '@grevy/test-support/rest/rest-calls';
import { expect, onTestFinished, test } from 'vitest';

const EVENTUALLY = { timeout: 90_000, interval: 250 };

/** Writes `NAME.crt` and `NAME.key`: a root, or with an issuer the certificate of a broker. */
function issue(directory: string, name: string, issuer?: string): void {
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=${name} -keyout ${name}.key -out ${name}.crt`;
  const signed = `-CA ${issuer}.crt -CAkey ${issuer}.key -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1`;
  const command = issuer === undefined ? request : `${request} ${signed}`;
  execFileSync('openssl', command.split(' '), { cwd: directory, stdio: 'pipe' });
}

test.skipIf(NATS_SERVER === undefined || !hasOpenssl)(
  'brokers with certificates of their own trust the CA file, and a root that is added to it later',
  async () => {
    const directory = mkdtempSync(join(tmpdir(), 'grevy-ca-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const file = (name: string) => join(directory, name);
    const trust = (...roots: string[]) =>
      writeFileSync(file('ca.crt'), roots.map((root) => readFileSync(file(`${root}.crt`))).join(''));
    for (const root of ['old-root', 'new-root']) issue(directory, root);
    for (const name of ['broker-0', 'broker-1']) issue(directory, name, 'old-root');
    trust('old-root');
    const cluster = await RunningCluster.start({
      size: 2,
      partitionsCount: 1,
      env: { ZEEBE_BROKER_NETWORK_SECURITY_ENABLED: 'true', GREVY_CLUSTER_TLSCAPATH: file('ca.crt') },
      envOf: (nodeId) => ({
        ZEEBE_BROKER_NETWORK_SECURITY_CERTIFICATECHAINPATH: file(`broker-${nodeId}.crt`),
        ZEEBE_BROKER_NETWORK_SECURITY_PRIVATEKEYPATH: file(`broker-${nodeId}.key`),
      }),
    });
    onTestFinished(() => cluster.destroy());
    const broker = cluster.broker(0);

    await cluster.kill(1, { withServer: true });
    trust('old-root', 'new-root');
    await expect
      .poll(() => broker.output(), EVENTUALLY)
      .toContain('has loaded its changed certificate files');
    issue(directory, 'broker-1', 'new-root');
    await cluster.startBroker(1);

    await expect
      .poll(async () => (await deployed(broker, chargeProcess('orders'))).status, EVENTUALLY)
      .toBe(200);
  },
);
