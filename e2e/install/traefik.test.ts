// A real Traefik reads the Ingresses and Services that the chart renders from the values of its guide, and routes to a real server.
import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GrevyClient } from '@grevy/client';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { ROOT } from '@grevy/test-support/install/archives';
import { taskProcess } from '@grevy/test-support/models/task-process';
import { hasOpenssl, makeCertificate } from '@grevy/test-support/network/certificates';
import { freePort } from '@grevy/test-support/network/free-port';
import { startListener } from '@grevy/test-support/processes/listener';
import { readText } from '@grevy/test-support/repository/repository';
import { startServer } from '@grevy/test-support/server/running-server';
import { startListingApi } from './kubernetes/listing-api.js';

const HELM = process.env['GREVY_HELM'] ?? 'helm';
const TRAEFIK = process.env['GREVY_TRAEFIK'] ?? 'traefik';
const hasTools = hasOpenssl && [HELM, TRAEFIK].every((tool) => spawnSync(tool, ['version']).status === 0);

const WEB_HOST = 'grevy.example.com';
const GRPC_HOST = 'grpc.grevy.example.com';
const SOON = { timeout: 30_000 };
const GUIDE = [...readText('docs/guides/kubernetes.md').matchAll(/^```.*\n([^]*?)^```$/gm)];
const blockWith = (part: string): string => GUIDE.find(([, block]) => block.includes(part))[1];

function render(values: string) {
  const required = 'image.repository=registry.example.com/grevy,existingSecret=grevy';
  const args = ['template', 'grevy', join(ROOT, 'container/chart'), '--values=-', `--set=${required}`];
  const rendered = execFileSync(HELM, args, { input: values, encoding: 'utf8' });
  return parseAllDocuments(rendered).flatMap((document) => document.toJS() ?? []);
}

/** Kubernetes would derive this object from the Service and its pods. */
const endpointsOf = ({ metadata: { name }, spec }, podPorts) => ({
  kind: 'EndpointSlice',
  metadata: { name, labels: { 'kubernetes.io/service-name': name } },
  addressType: 'IPv4',
  endpoints: [{ addresses: ['127.0.0.1'], conditions: { ready: true, serving: true } }],
  ports: spec.ports.map((port) => ({ name: port.name, port: podPorts[port.targetPort] ?? 1 })),
});

function secretOf(name: string, { cert, key }) {
  const [certificate, privateKey] = [cert, key].map((pem) => pem.toString('base64'));
  return {
    kind: 'Secret',
    metadata: { name },
    data: { 'ca.crt': certificate, 'tls.crt': certificate, 'tls.key': privateKey },
  };
}

async function startTraefik(objects): Promise<number> {
  const api = await startListingApi(
    objects.map((object) => ({ ...object, metadata: { ...object.metadata, namespace: 'default' } })),
  );
  onTestFinished(api.stop);
  const port = await freePort();
  const args = [
    `--entrypoints.websecure.address=127.0.0.1:${port}`,
    '--entrypoints.websecure.http.tls=true',
    '--entrypoints.websecure.transport.lifecycle.gracetimeout=1s',
    `--providers.kubernetesingress.endpoint=${api.url}`,
    `--providers.kubernetescrd.endpoint=${api.url}`,
    '--global.checknewversion=false',
    '--global.sendanonymoususage=false',
  ];
  // With an empty environment, Traefik finds the configuration of no real cluster.
  onTestFinished(await startListener(TRAEFIK, args, port, { PATH: process.env['PATH'] }));
  return port;
}

describe.skipIf(!hasTools)('the Helm chart behind Traefik', () => {
  it.each([
    ['# Values for Traefik', false],
    ['# Values for production', true],
  ])('serves gRPC and REST with the "%s"', async (values, hasTls) => {
    const directory = mkdtempSync(join(tmpdir(), 'grevy-traefik-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const outer = makeCertificate(join(directory, 'public'), { host: `DNS:${WEB_HOST},DNS:${GRPC_HOST}` });
    const inner = makeCertificate(join(directory, 'private'), { host: 'DNS:grevy' });
    const [certificateFile, keyFile] = ['certificate', 'key'].map((name) =>
      join(directory, `private/${name}.pem`),
    );
    const server = await startServer(['--ephemeral'], {
      GREVY_REST_HOSTNAMES: WEB_HOST,
      ...(hasTls && {
        SERVER_SSL_CERTIFICATE: certificateFile,
        SERVER_SSL_CERTIFICATEPRIVATEKEY: keyFile,
        ZEEBE_BROKER_GATEWAY_SECURITY_ENABLED: 'true',
        ZEEBE_BROKER_GATEWAY_SECURITY_CERTIFICATECHAINPATH: certificateFile,
        ZEEBE_BROKER_GATEWAY_SECURITY_PRIVATEKEYPATH: keyFile,
      }),
    });
    onTestFinished(async () => void (await server.stop()));
    const podPorts = { grpc: server.port, http: Number(server.restAddress.split(':')[1]) };
    const objects = render(blockWith(values));
    const port = await startTraefik([
      ...objects,
      ...objects.filter(({ kind }) => kind === 'Service').map((service) => endpointsOf(service, podPorts)),
      {
        kind: 'IngressClass',
        metadata: { name: 'traefik' },
        spec: { controller: 'traefik.io/ingress-controller' },
      },
      secretOf('grevy-public-tls', outer),
      secretOf('grevy-tls', inner),
      parse(blockWith('kind: ServersTransport')),
    ]);

    const statusOfRest = async () => {
      const options = { ca: outer.cert, servername: WEB_HOST, headers: { host: WEB_HOST }, agent: false };
      const [response] = await once(get(`https://127.0.0.1:${port}/v2/topology`, options), 'response');
      return response.resume().statusCode;
    };
    await expect.poll(statusOfRest, SOON).toBe(200);

    const client = new GrevyClient({
      address: `grpcs://127.0.0.1:${port}`,
      authority: GRPC_HOST,
      caCertificateFile: join(directory, 'public/certificate.pem'),
      environment: {},
    });
    onTestFinished(() => client.close());
    await client.deployResource({
      resources: [{ name: 'order.bpmn', content: Buffer.from(taskProcess('order', [['task', 'work']])) }],
    });
    client.openWorker({ type: 'work', autoComplete: true, handler: () => ({ isDone: true }) });
    const { variables } = await client.createProcessInstanceWithResult({
      bpmnProcessId: 'order',
      requestTimeout: 60_000,
    });
    expect(JSON.parse(String(variables))).toEqual({ isDone: true });
  });
});
