// The variables that the compose files and the Helm chart of Camunda 8.3 set start servers that export to Elasticsearch. Only
// addresses are those of this machine.
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { CLUSTER_ENVIRONMENT, freePorts, NATS_SERVER } from '@grevy/test-support/cluster/running-cluster';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';

const EXPORTER = 'io.camunda.zeebe.exporter.ElasticsearchExporter';

/** Notes what the exporter sends. */
async function startElasticsearch() {
  const indices: string[] = [];
  const policies: string[] = [];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      if (request.url?.startsWith('/_bulk') === true)
        indices.push(...[...body.matchAll(/"_index":"([^"]+)_8\.3\.13_/g)].map(([, index = '']) => index));
      if (request.url?.startsWith('/_ilm/') === true) policies.push(`${request.url} ${body}`);
      response.end('{"acknowledged":true,"errors":false}');
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, indices, policies };
}

async function publishMessage({ address }: RunningServer): Promise<void> {
  const calls = new GatewayCalls(address);
  try {
    await calls.call('PublishMessage', { name: 'paid', correlationKey: '1', timeToLive: 1000 });
  } finally {
    calls.close();
  }
}

it('exports with the variables of a compose file', async () => {
  const { url, indices } = await startElasticsearch();
  const server = await startServer(['--ephemeral'], {
    ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_CLASSNAME: EXPORTER,
    ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_URL: url,
    ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_BULK_SIZE: '1',
    ZEEBE_BROKER_DATA_DISKUSAGECOMMANDWATERMARK: '0.998',
    ZEEBE_BROKER_DATA_DISKUSAGEREPLICATIONWATERMARK: '0.999',
    JAVA_TOOL_OPTIONS: '-Xms512m -Xmx512m',
  });
  onTestFinished(async () => void (await server.stop()));

  await publishMessage(server);

  await expect.poll(() => indices).toContain('zeebe-record_message');
});

it('exports with an application.yaml, of which variables change details', async () => {
  const { url, indices, policies } = await startElasticsearch();
  const directory = await mkdtemp(join(tmpdir(), 'grevy-application-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const file = join(directory, 'application.yaml');
  await writeFile(
    file,
    `zeebe:
  broker:
    exporters:
      elasticsearch:
        className: ${EXPORTER}
        args:
          url: http://elasticsearch:9200
          bulk: { delay: 5, size: 1 }
          retention: { enabled: true, minimumAge: 7d }
          index: { prefix: zeebe-record, createTemplate: true, command: false, message: true, timer: false }
`,
  );
  const server = await startServer(['--ephemeral', '--config', file], {
    ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_URL: url,
    ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_INDEX_PREFIX: 'orders',
    ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_INDEX_PROCESSEVENT: 'true',
  });
  onTestFinished(async () => void (await server.stop()));

  await publishMessage(server);

  await expect.poll(() => indices).toContain('orders_message');
  expect(policies).toEqual([expect.stringMatching(/zeebe-record-retention-policy .*"min_age":"7d"/)]);
});

it.skipIf(NATS_SERVER === undefined)(
  'exports with the variables of the Helm chart, whose brokers and gateways are apart',
  async () => {
    const { url, indices, policies } = await startElasticsearch();
    const directory = await mkdtemp(join(tmpdir(), 'grevy-chart-'));
    onTestFinished(() => rm(directory, { recursive: true, force: true, maxRetries: 3 }));
    const [brokerPort, gatewayPort] = await freePorts(2);
    const broker = await startServer(['--data', directory], {
      ...CLUSTER_ENVIRONMENT,
      K8S_NAME: 'camunda-zeebe-0',
      K8S_SERVICE_NAME: 'camunda-zeebe',
      K8S_NAMESPACE: 'default',
      K8S_POD_NAME: 'camunda-zeebe-0',
      LC_ALL: 'C.UTF-8',
      JAVA_TOOL_OPTIONS: '-XX:+HeapDumpOnOutOfMemoryError -XX:+ExitOnOutOfMemoryError',
      ZEEBE_LOG_LEVEL: 'info',
      ZEEBE_BROKER_NETWORK_ADVERTISEDHOST: '127.0.0.1',
      // The chart ends the last one with a comma, too.
      ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS: `127.0.0.1:${brokerPort},`,
      ZEEBE_BROKER_CLUSTER_CLUSTERNAME: 'camunda-zeebe',
      ZEEBE_BROKER_CLUSTER_NODEID: '0',
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '1',
      ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: '1',
      ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: '1',
      ZEEBE_BROKER_THREADS_CPUTHREADCOUNT: '3',
      ZEEBE_BROKER_THREADS_IOTHREADCOUNT: '3',
      ZEEBE_BROKER_GATEWAY_ENABLE: 'false',
      ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_CLASSNAME: EXPORTER,
      ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_URL: url,
      ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_INDEX_PREFIX: 'zeebe-record',
      ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_RETENTION_ENABLED: 'true',
      ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_RETENTION_MINIMUMAGE: '30d',
      ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_RETENTION_POLICYNAME: 'zeebe-record-retention-policy',
      ZEEBE_BROKER_NETWORK_COMMANDAPI_PORT: '26501',
      ZEEBE_BROKER_NETWORK_INTERNALAPI_PORT: String(brokerPort),
      ZEEBE_BROKER_DATA_SNAPSHOTPERIOD: '5m',
      ZEEBE_BROKER_DATA_DISK_FREESPACE_REPLICATION: '2GB',
      ZEEBE_BROKER_DATA_DISK_FREESPACE_PROCESSING: '3GB',
    });
    onTestFinished(async () => void (await broker.stop()));
    const gateway = await startServer([], {
      ...CLUSTER_ENVIRONMENT,
      ZEEBE_STANDALONE_GATEWAY: 'true',
      ZEEBE_GATEWAY_CLUSTER_CLUSTERNAME: 'camunda-zeebe',
      ZEEBE_GATEWAY_CLUSTER_MEMBERID: 'camunda-zeebe-gateway-5f7c9',
      ZEEBE_GATEWAY_CLUSTER_CONTACTPOINT: `127.0.0.1:${brokerPort}`,
      ZEEBE_GATEWAY_CLUSTER_HOST: '127.0.0.1',
      ZEEBE_GATEWAY_CLUSTER_PORT: String(gatewayPort),
    });
    onTestFinished(async () => void (await gateway.stop()));

    // A gateway that has just started may hear its broker only after the deadline of a call.
    await expect.poll(() => publishMessage(gateway).then(() => 'published', String)).toBe('published');

    await expect.poll(() => indices).toContain('zeebe-record_message');
    expect(policies).toHaveLength(1);
  },
);
