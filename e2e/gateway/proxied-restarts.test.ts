// Two gateways restart in turn behind nginx and HAProxy, set up as the manual says. install/traefik.test.ts does the same for Traefik.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { GrevyClient } from '@grevy/client';
import { it, onTestFinished } from 'vitest';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { hasOpenssl, makeCertificate } from '@grevy/test-support/network/certificates';
import { freePort } from '@grevy/test-support/network/free-port';
import { PROXIES } from '@grevy/test-support/network/proxies';
import { startTwoGateways } from '@grevy/test-support/cluster/two-gateways';
import { expectUnnoticed } from '@grevy/test-support/cluster/unretried-load';

/** The guide asks for this pause before the next gateway stops. */
const PAUSE_OF_GUIDE_MS = 3_000;

for (const [name, proxy] of Object.entries(PROXIES))
  it.skipIf(!proxy.isInstalled || !hasOpenssl || NATS_SERVER === undefined)(
    `fails no call and repeats no job while the gateways behind ${name} restart in turn`,
    async () => {
      const directory = mkdtempSync(join(tmpdir(), 'grevy-proxy-'));
      onTestFinished(() => rmSync(directory, { recursive: true }));
      makeCertificate(join(directory, 'tls'), { host: 'IP:127.0.0.1' });
      const { gateways, restart } = await startTwoGateways({
        SERVER_SERVLET_CONTEXTPATH: '/grevy',
        GREVY_NETWORK_TRUSTEDPROXIES: '127.0.0.1',
      });
      const port = await freePort();
      const { stop, drain } = await proxy.start(join(directory, 'tls'), port, gateways);
      onTestFinished(stop);
      const client = new GrevyClient({
        address: `grpcs://127.0.0.1:${port}`,
        restAddress: `https://127.0.0.1:${port}/grevy`,
        caCertificateFile: join(directory, 'tls/certificate.pem'),
        retry: false,
        environment: {},
      });
      onTestFinished(() => client.close());

      await expectUnnoticed([client], async (progress) => {
        for (const index of gateways.keys()) {
          await drain(index, true);
          await progress();
          await restart(index);
          await drain(index, false);
          await Promise.all([progress(), delay(PAUSE_OF_GUIDE_MS)]);
        }
      });

      // A gateway that stops between two calls needs no drain: the proxy finds it down, and routes around it.
      for (const index of gateways.keys()) {
        await gateways[index].stop('SIGTERM');
        await expectUnnoticed([client], async () => {
          await restart(index);
          await delay(PAUSE_OF_GUIDE_MS);
        });
      }
    },
  );
