// The examples that need a container runtime cannot be run here. This checks that they agree with the image and with the
// real configuration loader, as do the settings that a page shows without a file name.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { loadConfiguration } from '../../packages/server/src/configuration/load-configuration.js';
import { readText } from '@grevy/test-support/repository/repository';
import { PRODUCTION_GUIDE, scriptWith, USER_PAGES } from '@grevy/test-support/repository/pages';

const SECRET = 'a secret of the tests';
const CONTAINERS_PAGE = 'docs/guides/containers.md';
const STAGES = readText('Dockerfile').split(/^FROM /m);
const SERVER_IMAGE = STAGES.at(-1) ?? '';

interface Service {
  readonly entrypoint?: readonly string[];
  readonly command?: readonly string[];
  readonly environment: Record<string, string | number>;
  readonly ports?: readonly string[];
  readonly networks?: { readonly default: { readonly aliases: readonly string[] } };
  readonly volumes?: readonly string[];
}

const stageNamed = (name: string) => STAGES.find((stage) => new RegExp(`^\\S+ AS ${name}\n`).test(stage));
const exposedBy = (stage = '') => (/^EXPOSE (.*)$/m.exec(stage)?.[1] ?? '').split(' ').map(Number);

function blocksOf(page: string, language: string): string[] {
  return [...readText(page).matchAll(/^```(.*)\n([^]*?)^```$/gm)]
    .filter(([, kind]) => kind === language)
    .map(([, , text = '']) => text);
}

function servicesOf(file: string): [string, Service][] {
  const text = readText(file).replace(/\$\{GREVY_CLUSTER_SECRET:.*\}/, SECRET);
  return Object.entries(parse(text, { merge: true }).services);
}

function load(variables: Service['environment']) {
  const entries = Object.entries(variables).map(([name, value]) => [name, String(value)]);
  return loadConfiguration({ environment: Object.fromEntries(entries) });
}

const COMPOSE_FILES = ['compose.yaml', 'compose.cluster.yaml'];
const SERVERS = COMPOSE_FILES.flatMap(servicesOf).filter(([name]) => name !== 'connectors');

it.each(COMPOSE_FILES)('runs the connectors of %s against its gateway, with flags that exist', (file) => {
  const services = new Map(servicesOf(file));
  const { entrypoint, command = [], environment, ports = [] } = services.get('connectors');
  const [host, port] = String(environment['ZEEBE_ADDRESS']).split(':');
  const gateways = [...services].filter(
    ([name, { networks }]) => name === host || networks?.default.aliases.includes(host),
  );
  const { server } = load(gateways[0][1].environment);

  expect(gateways).toHaveLength(file === 'compose.yaml' ? 1 : 2);
  expect(entrypoint).toEqual(['grevy', 'connectors']);
  for (const flag of command)
    expect(readText('packages/cli/src/connectors/connector-options.ts')).toContain(`${flag.split('=')[0]} <`);
  expect(command).toContain(`--management-port=${server.managementPort}`);
  expect([server.port, server.rest?.host]).toEqual([Number(port), '0.0.0.0']);
  expect(exposedBy(SERVER_IMAGE)).toContain(Number(ports[0].split(':').at(-1)));
});

describe.each(SERVERS)('service %s', (_, service) => {
  it('uses only settings that have an effect', () => {
    expect(load(service.environment).notices).toEqual([]);
  });

  it('publishes only ports on which the server listens for other hosts', () => {
    const { host, port, managementHost, managementPort, rest } = load(service.environment).server;
    const listening = [
      `${host}:${port}`,
      `${managementHost}:${managementPort}`,
      `${rest?.host}:${rest?.port}`,
    ];
    const published = (service.ports ?? []).map((mapping) => Number(mapping.split(':').at(-1)));

    expect(listening).toEqual(expect.arrayContaining(published.map((target) => `0.0.0.0:${target}`)));
    expect(exposedBy(SERVER_IMAGE)).toEqual(expect.arrayContaining(published));
  });

  it("mounts the image's data directory if it is a broker", () => {
    const isBroker = load(service.environment).standaloneGateway === undefined;
    const targets = (service.volumes ?? []).map((volume) => volume.split(':')[1]);

    expect(targets).toEqual(isBroker ? [/^VOLUME (.*)$/m.exec(SERVER_IMAGE)?.[1]] : []);
  });
});

it.each([
  ['container/helm-values.yaml', readText('container/helm-values.yaml')],
  [CONTAINERS_PAGE, blocksOf(CONTAINERS_PAGE, 'yaml').join('')],
])('passes the secret that %s creates to brokers and gateways', (file, values) => {
  const [, name, key] =
    /kubectl create secret generic (\S+) --from-literal=(secret)=/.exec(readText(file)) ?? [];
  const { zeebe, 'zeebe-gateway': gateway } = parse(values);
  const [variable] = zeebe.env;
  const { server, notices } = load({ [variable.name]: SECRET, ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: 3 });

  expect(variable.valueFrom).toEqual({ secretKeyRef: { name, key } });
  expect(gateway).toMatchObject({ image: zeebe.image, env: zeebe.env });
  expect(notices).toEqual([]);
  expect(server.cluster).toMatchObject({ settings: { secret: SECRET } });
});

it('exports a secret that the brokers of the Compose cluster accept', () => {
  const script = `docker() { printenv GREVY_CLUSTER_SECRET; }\n${scriptWith(CONTAINERS_PAGE, 'compose.cluster.yaml')}`;
  const secret = execFileSync('bash', ['--norc', '-ec', script], { encoding: 'utf8' }).trim();
  const { server } = load({ GREVY_CLUSTER_SECRET: secret, ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: 3 });

  expect(server.cluster).toMatchObject({ settings: { secret } });
});

it('names only Compose files and image stages that exist', () => {
  const commands = USER_PAGES.flatMap((page) => blocksOf(page, 'sh needs-docker')).join('');
  const named = (option: string) =>
    [...commands.matchAll(new RegExp(`${option} (\\S+)`, 'g'))].map(([, name = '']) => name);

  expect(named('compose -f').flatMap(servicesOf)).not.toEqual([]);
  expect(named('--target').map((name) => stageNamed(name) !== undefined)).toEqual([true]);
});

it("probes a path that the manual's examples request, on the management port", () => {
  const [, port, path] = /^HEALTHCHECK [^]*?127\.0\.0\.1:(\d+)([\w/]+)/m.exec(SERVER_IMAGE) ?? [];

  expect(Number(port)).toBe(load({}).server.managementPort);
  expect(blocksOf('docs/reference/management.md', 'console').join('')).toContain(
    `localhost:${port}${path}\n`,
  );
});

it('gives the JUnit extension the ports of the test engine image', () => {
  const properties = blocksOf('docs/guides/testing.md', 'properties').join('');
  const ports = [...properties.matchAll(/port=(\d+)/g)].map(([, port]) => Number(port));

  expect(ports).toEqual(exposedBy(stageNamed('test-engine')));
});

it('accepts the settings that pages show without a file name', () => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-settings-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'application.yaml');
  const fragments = USER_PAGES.filter((page) => page !== CONTAINERS_PAGE && page !== PRODUCTION_GUIDE)
    .flatMap((page) => blocksOf(page, 'yaml'))
    .filter((text) => !text.startsWith('# '));

  expect(fragments).not.toEqual([]);
  for (const text of fragments) {
    writeFileSync(file, text);
    expect(loadConfiguration({ file }).notices, text).toEqual([]);
  }
});
