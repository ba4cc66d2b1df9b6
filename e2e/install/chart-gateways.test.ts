// The standalone gateways of the Helm chart: their objects, the move of the Services, and real servers with the rendered settings.
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { GrevyClient, RestTransport } from '@grevy/client';
import { afterAll, describe, expect, it, onTestFailed, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { loadConfiguration } from '../../packages/server/src/configuration/load-configuration.js';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { hasOpenssl, makeCertificate } from '@grevy/test-support/network/certificates';
import { freePorts } from '@grevy/test-support/network/free-port';
import { readText } from '@grevy/test-support/repository/repository';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { startServer } from '@grevy/test-support/server/running-server';
import { expectUnnoticed } from '@grevy/test-support/cluster/unretried-load';
import { startListingApi } from './kubernetes/listing-api.js';
import {
  brokerPod,
  CHART,
  gatewayPod,
  hasHelm,
  HELM,
  helm,
  objectsIn,
  RELEASE,
  REQUIRED,
  sourcesOf,
  template,
} from './rendered-chart.js';

const NAME = 'app.kubernetes.io/name';
const SOON = { timeout: 120_000, interval: 200 };

const directory = mkdtempSync(join(tmpdir(), 'grevy-chart-'));
afterAll(() => rmSync(directory, { recursive: true, maxRetries: 3 }));

const render = (values: string) => objectsIn(template(...REQUIRED, '--set', values));

function fileWith(text: string): string {
  const file = join(mkdtempSync(join(directory, 'file-')), 'file.yaml');
  writeFileSync(file, text);
  return file;
}

/** The workloads whose pods a selector matches. */
function selectedBy({ matchLabels, matchExpressions = [] }, objects): string[] {
  const matches = (labels) =>
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, values }) => values.includes(labels[key]));
  return objects
    .filter(({ spec }) => spec?.template !== undefined && matches(spec.template.metadata.labels))
    .map(({ metadata }) => metadata.name);
}

function backendsOf({ objects, ofKind }) {
  return Object.fromEntries(
    ofKind('Service').map(({ metadata, spec }) => [
      metadata.name,
      selectedBy({ matchLabels: spec.selector }, objects),
    ]),
  );
}

describe.skipIf(!hasHelm)('the gateways of the Helm chart', () => {
  it('get the clients, a disruption budget of their own, and the job of the brokers in Prometheus', () => {
    const rendered = render('grpcService.annotations.a=b,monitoring.podMonitor=true,connectors.enabled=true');
    const { objects, named } = rendered;
    const { replicas, strategy, template: pod } = named('Deployment', 'orders-gateway').spec;
    const selected = (kind: string, name: string) => selectedBy(named(kind, name).spec.selector, objects);

    expect([replicas, strategy.rollingUpdate.maxUnavailable]).toEqual([2, 0]);
    expect(pod.spec.containers[0]).toMatchObject({
      lifecycle: { preStop: { exec: { command: ['sleep', '5'] } } },
      readinessProbe: { httpGet: { path: '/actuator/health/readiness' } },
    });
    expect(backendsOf(rendered)).toEqual({
      orders: ['orders-gateway'],
      'orders-grpc': ['orders-gateway'],
      'orders-brokers': ['orders'],
      'orders-connectors': ['orders-connectors'],
    });
    expect(selected('PodDisruptionBudget', 'orders')).toEqual(['orders']);
    expect(selected('PodDisruptionBudget', 'orders-gateway')).toEqual(['orders-gateway']);
    expect(selected('PodMonitor', 'orders')).toEqual(['orders-gateway', 'orders']);
  });

  it('serve a restored copy, but restore nothing and are not scraped', () => {
    const rendered = render('restore.backupId=1,restore.copy=true,monitoring.podMonitor=true');
    const { initContainers } = rendered.named('Deployment', 'orders-gateway').spec.template.spec;

    expect(backendsOf(rendered).orders).toEqual(['orders-gateway']);
    expect(initContainers.map(({ name }) => name)).toEqual(['settings']);
    expect(selectedBy(rendered.named('PodMonitor', 'orders').spec.selector, rendered.objects)).toEqual([
      'orders',
    ]);
  });

  it.each(['gateways.replicas=0', 'clusterSize=1,replicationFactor=1'])('are left out with %s', (values) => {
    const rendered = render(`${values},networkPolicy.enabled=true,monitoring.podMonitor=true`);

    expect(JSON.stringify(rendered.objects)).not.toContain('-gateway');
    expect(backendsOf(rendered).orders).toEqual(['orders']);
  });

  it('come and go without a restart of the brokers', () => {
    const [brokers, ...others] = ['replicas=2', 'replicas=0', 'serveClients=false'].map((value) =>
      render(`gateways.${value}`).named('StatefulSet', 'orders'),
    );

    expect(others).toEqual([brokers, brokers]);
  });

  it('get their defaults also from --reuse-values, which keeps those of a chart without gateways', () => {
    const { gateways: _, ...old } = parse(readText('container/chart/values.yaml'));
    const copy = join(directory, 'chart');
    cpSync(CHART, copy, { recursive: true });
    writeFileSync(join(copy, 'values.yaml'), JSON.stringify({ ...old, defaultsVersion: 2 }));

    for (const values of [[], ['--set', 'gateways.replicas=3']]) {
      const [reused, fresh] = [copy, CHART].map(
        (chart) => objectsIn(helm('template', 'orders', chart, ...REQUIRED, ...values)).objects,
      );
      expect(reused).toEqual(fresh);
    }
  });

  it("have the brokers' rules, files and account, but an address of their own", () => {
    const settings = {
      'camunda.security.multiTenancy.checksEnabled': true,
      'camunda.cluster.network.advertised-host': '${POD_NAME}.orders-brokers.shop.svc.cluster.local',
      'zeebe.broker.gateway.enable': false,
    };
    const volumes = {
      extraVolumes: [{ name: 'secrets' }],
      extraVolumeMounts: [{ name: 'secrets', mountPath: '/secrets' }],
    };
    const values = {
      settings,
      ...volumes,
      serviceAccount: { create: true },
      podLabels: { identity: 'used' },
    };
    const { named } = objectsIn(template(...REQUIRED, '--values', fileWith(JSON.stringify(values))));
    const [broker, gateway] = [
      [named('StatefulSet', 'orders'), brokerPod(0)],
      [named('Deployment', 'orders-gateway'), gatewayPod('fd00::7')],
    ].map(([workload, pod]) => {
      const { settings: text, environment } = sourcesOf(workload, pod);
      return { ...loadConfiguration({ file: fileWith(text), environment }), pod: workload.spec.template };
    });

    expect(gateway.notices).toEqual([]);
    expect(gateway.server).toMatchObject({
      host: '0.0.0.0',
      port: 26500,
      rest: { host: '0.0.0.0', port: 8080 },
    });
    expect(gateway.server.gateway.settings).toEqual(broker.server.gateway.settings);
    expect(gateway.server.managementToken).toBe(broker.server.managementToken);
    const { clusterName, secret, nextSecret, initialContactPoints } = broker.server.cluster.settings;
    expect(gateway.standaloneGateway).toMatchObject({
      ...{ clusterName, secret, nextSecret, initialContactPoints },
      internalApi: { advertised: '[fd00::7]:26502' },
    });
    expect(gateway.pod).toMatchObject({
      metadata: { labels: values.podLabels },
      spec: {
        serviceAccountName: 'orders',
        containers: [{ volumeMounts: broker.pod.spec.containers[0].volumeMounts }],
      },
    });
  });
});

describe.skipIf(!hasHelm)('the Services of an upgraded Helm release', () => {
  const KINDS = {
    v1: { configmaps: 'ConfigMap', services: 'Service' },
    'apps/v1': { deployments: 'Deployment', statefulsets: 'StatefulSet' },
    'batch/v1': { jobs: 'Job' },
    'policy/v1': { poddisruptionbudgets: 'PodDisruptionBudget' },
  };
  const groups = Object.keys(KINDS)
    .slice(1)
    .map((groupVersion) => ({
      name: groupVersion.split('/')[0],
      versions: [{ groupVersion, version: 'v1' }],
    }));
  const resourceLists = Object.entries(KINDS).map(([groupVersion, kinds]) => [
    `/${groupVersion === 'v1' ? 'api' : 'apis'}/${groupVersion}`,
    {
      groupVersion,
      resources: Object.entries(kinds).map(([name, kind]) => ({ name, kind, namespaced: true })),
    },
  ]);
  const DISCOVERY = {
    '/version': { major: '1', minor: '34', gitVersion: 'v1.34.0' },
    '/api': { versions: ['v1'] },
    '/apis': { groups },
    ...Object.fromEntries(resourceLists),
  };

  it.each([
    ['stay at the brokers while there is no gateway', 'grevy', undefined, true, 'orders'],
    ['stay at the brokers while no gateway is ready', 'grevy', { replicas: 2 }, true, 'orders'],
    ['move when a gateway is ready', 'grevy', { readyReplicas: 1 }, true, 'orders-gateway'],
    ['stay at the gateways while those are down', 'grevy-gateway', { replicas: 2 }, true, 'orders-gateway'],
    ['go back to the brokers on request', 'grevy-gateway', { readyReplicas: 2 }, false, 'orders'],
  ])('%s', async (_, selected, status, serveClients, expected) => {
    const deployment = { apiVersion: 'apps/v1', kind: 'Deployment', status };
    const api = await startListingApi([], {
      ...DISCOVERY,
      '/api/v1/namespaces/shop/services/orders': {
        apiVersion: 'v1',
        kind: 'Service',
        spec: { selector: { [NAME]: selected } },
      },
      ...(status && { '/apis/apps/v1/namespaces/shop/deployments/orders-gateway': deployment }),
    });
    onTestFinished(api.stop);
    const live = [
      '--dry-run=server',
      '--is-upgrade',
      '--disable-openapi-validation',
      '--kube-apiserver',
      api.url,
    ];
    const values = ['--set', `grpcService.annotations.a=b,gateways.serveClients=${serveClients}`];
    // With this environment, Helm finds the configuration of no real cluster.
    const env = { PATH: process.env['PATH'], HOME: directory };

    const output = await promisify(execFile)(
      HELM,
      ['template', ...RELEASE, ...REQUIRED, ...live, ...values],
      { env },
    );

    expect(backendsOf(objectsIn(output))).toMatchObject({ orders: [expected], 'orders-grpc': [expected] });
  });
});

it.skipIf(!hasHelm || !hasOpenssl || NATS_SERVER === undefined)(
  "hides a killed broker from clients, with the settings of the guide's production example",
  async () => {
    const values = readText('docs/guides/kubernetes.md')
      .split('```')
      .find((block) => block.includes('# Values for production'));
    const { named } = objectsIn(template('--values', fileWith(values.replace('yaml\n', ''))));
    // As in Kubernetes, the certificate names the brokers, but not the IP address that a gateway advertises.
    makeCertificate(join(directory, 'tls'), { host: 'DNS:localhost' });
    const certificate = join(directory, 'tls/certificate.pem');
    const ports = await freePorts(5);
    const run = async (workload, pod, index: number) => {
      const home = join(directory, `pod-${index}`);
      mkdirSync(home);
      const { settings, environment } = sourcesOf(workload, pod);
      const local = settings
        .replaceAll(
          /orders-(\d)\.orders-brokers\.shop\.svc:26502/g,
          (_, broker) => `localhost:${ports[broker]}`,
        )
        .replace('${POD_NAME}.orders-brokers.shop.svc', 'localhost')
        .replace('0.0.0.0', '127.0.0.1')
        .replaceAll(/\/(tls\/tls|grevy-ca\/ca)\.crt/g, certificate)
        .replaceAll('/tls/tls.key', join(directory, 'tls/key.pem'))
        .replace('/backups', join(directory, 'backups'));
      const server = await startServer(['--config', fileWith(local), '--data', home], {
        ...environment,
        GREVY_CLUSTER_NEXTSECRET: undefined,
        GREVY_NATS_SERVER: NATS_SERVER,
        CAMUNDA_CLUSTER_NETWORK_INTERNALAPI_PORT: String(ports[index]),
      });
      onTestFailed(() => console.error(server.output()));
      onTestFinished(async () => {
        const isBroker = workload.kind === 'StatefulSet';
        await server.stop(isBroker ? 'SIGKILL' : 'SIGTERM');
        if (isBroker) process.kill(Number(readFileSync(join(home, 'nats/server.pid'), 'utf8')), 'SIGKILL');
      });
      const probe = new ManagementCalls(server.managementAddress);
      await expect.poll(async () => (await probe.get('/actuator/health/readiness')).status, SOON).toBe(200);
      return server;
    };
    const servers = await Promise.all([
      ...[0, 1, 2].map((index) => run(named('StatefulSet', 'orders'), brokerPod(index), index)),
      ...[3, 4].map((index) => run(named('Deployment', 'orders-gateway'), gatewayPod('127.0.0.1'), index)),
    ]);
    const connect = ({ port, restAddress }, password = brokerPod(0)['admin-password']) => {
      const client = new GrevyClient({
        address: `grpcs://localhost:${port}`,
        restAddress: `https://localhost:${restAddress.split(':')[1]}`,
        caCertificateFile: certificate,
        basicAuth: { username: 'admin', password },
        retry: false,
        environment: {},
      });
      onTestFinished(() => client.close());
      return client;
    };
    const clients = servers.slice(3).map((gateway) => connect(gateway));
    const leaders = async () => {
      const { brokers } = await clients[0].topology();
      return brokers.flatMap(({ nodeId, partitions }) =>
        partitions.filter(({ role }) => role === 'LEADER').map(() => nodeId),
      );
    };
    await expect.poll(leaders, SOON).toHaveLength(3);
    await expect(connect(servers[4], 'wrong').topology()).rejects.toThrow('UNAUTHENTICATED');

    await expectUnnoticed(clients, async () => {
      // Only a link between the gateways can tell the second one of the polls at the first.
      const rest = new RestTransport(clients[1].settings);
      const activity = async () =>
        Buffer.from((await rest.send({ method: 'GET', path: '/grevy/job-activity' })).body).toString();
      await expect.poll(activity, SOON).toContain('"isPolling":true');
      await servers[(await leaders())[0]].stop('SIGKILL');
    });
  },
);
