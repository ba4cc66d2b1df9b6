// Debian's Prometheus scrapes three brokers, evaluates the unchanged alert rules, and answers the queries of the dashboard.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { RECORDING_EXPORTER } from '@grevy/test-support/broker/exporting-partition';
import { RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { taskProcess } from '@grevy/test-support/models/task-process';
import { freePort } from '@grevy/test-support/network/free-port';
import { cachedTool, execute } from '@grevy/test-support/processes/tool-cache';
import { temporaryBackupStore } from '@grevy/test-support/server/backup-store';
import { ALERTS, ALERTS_FILE, PANEL_QUERIES } from '@grevy/test-support/server/monitoring-queries';

const EVENTUALLY = { timeout: 90_000, interval: 1_000 };
/** What Grafana puts in for the variables of the dashboard. */
const VARIABLES = { $namespace: '.*', $job: 'grevy', $__rate_interval: '1m' };

/** @returns a function that calls its HTTP API */
async function startPrometheus(targets: readonly string[]) {
  // An installed package would start a server, so it is only unpacked.
  const unpacked = await cachedTool('prometheus', (directory) =>
    execute('sh', ['-c', 'apt-get download -q prometheus && dpkg-deb -x prometheus_*.deb .'], directory),
  );
  const configuration = {
    global: { scrape_interval: '2s', evaluation_interval: '2s' },
    rule_files: [ALERTS_FILE],
    scrape_configs: [
      { job_name: 'grevy', metrics_path: '/actuator/prometheus', static_configs: [{ targets }] },
    ],
  };
  const cwd = directoryWith({ 'prometheus.yml': JSON.stringify(configuration) });
  const address = `127.0.0.1:${await freePort()}`;
  const flags = [
    '--config.file=prometheus.yml',
    '--storage.tsdb.path=data',
    `--web.listen-address=${address}`,
  ];
  const server = spawn(join(unpacked, 'usr/bin/prometheus'), [...flags, '--log.level=warn'], {
    cwd,
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  const ended = once(server, 'exit');
  onTestFinished(async () => {
    server.kill('SIGKILL');
    await ended;
  });
  return async (path: string, parameters = {}) => {
    const response = await fetch(`http://${address}/api/v1/${path}?${new URLSearchParams(parameters)}`);
    const { data, error } = await response.json();
    if (!response.ok) throw new Error(error);
    return data;
  };
}

test.runIf(process.env['GREVY_RELEASE_TEST'] === 'true')(
  'Prometheus fills every panel of the dashboard, and raises an alert when a NATS server has crashed',
  { timeout: 600_000 },
  async () => {
    const cluster = await RunningCluster.start({
      size: 3,
      partitionsCount: 1,
      env: { ...temporaryBackupStore(), ZEEBE_BROKER_DATA_BACKUP_SCHEDULE: 'P1D' },
      envOf: (_, directory) => ({
        ZEEBE_BROKER_EXPORTERS_NOTES_JARPATH: RECORDING_EXPORTER,
        ZEEBE_BROKER_EXPORTERS_NOTES_ARGS_FILE: join(directory, 'notes'),
      }),
    });
    onTestFinished(() => cluster.destroy());
    const targets = cluster.running.map((nodeId) => cluster.broker(nodeId).managementAddress);
    const ask = await startPrometheus(targets);
    const valuesOf = async (query: string): Promise<number[]> =>
      (await ask('query', { query })).result.map(({ value: [, value] }) => Number(value));
    await expect.poll(() => valuesOf('up'), EVENTUALLY).toEqual([1, 1, 1]);

    const calls = new GatewayCalls(cluster.broker(0).address);
    onTestFinished(() => calls.close());
    const content = Buffer.from(taskProcess('order', [['charge', 'charge']]));
    await calls.call('DeployResource', { resources: [{ name: 'order.bpmn', content }] });
    const emptyPanels = async () => {
      // Rates and quantiles need work between two scrapes.
      await calls.call('CreateProcessInstance', { bpmnProcessId: 'order', version: -1, variables: '{}' });
      const empty = [];
      for (const { expr } of PANEL_QUERIES) {
        const values = await valuesOf(expr.replaceAll(/\$\w+/g, (name) => VARIABLES[name]));
        if (!values.some(Number.isFinite)) empty.push(expr);
      }
      return empty;
    };
    await expect.poll(emptyPanels, EVENTUALLY).toEqual([]);

    const rules = async () => (await ask('rules')).groups.flatMap((group) => group.rules);
    const firing = async () =>
      (await rules()).flatMap(({ alerts }) => alerts).filter(({ state }) => state === 'firing');
    expect(await firing()).toEqual([]);

    await cluster.killServer(2);

    await expect.poll(firing, EVENTUALLY).toContainEqual(
      expect.objectContaining({
        labels: expect.objectContaining({ alertname: 'GrevyNatsRestarted', severity: 'warning' }),
        annotations: { summary: `The nats-server of ${targets[2]} was restarted.` },
      }),
    );
    const healthOf = ({ name, health, lastError }) => `${name}: ${lastError ?? health}`;
    expect((await rules()).map(healthOf).sort()).toEqual(ALERTS.map(({ alert }) => `${alert}: ok`).sort());
  },
);
