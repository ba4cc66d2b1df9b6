// Makes a trial release of the last commit, and uses each of its files. The image is built and started for real, on a base of
// debootstrap. Only `npm run test:release` runs this file. It needs root, buildah, debootstrap, Helm and redis-server.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import {
  applicationIn,
  applicationWith,
  userEnvironment,
  type Application,
} from '@grevy/test-support/install/application';
import { freePorts } from '@grevy/test-support/network/free-port';
import { examplesOf } from '@grevy/test-support/repository/pages';
import { Buildah, NATS_IMAGE, NODE_IMAGE, privateNetwork } from './buildah.js';
import { expectFirstInstance } from './first-instance.js';
import { scratchClone, VERSION } from './scratch-clone.js';
import { outputUntil, stop } from './started-gateway.js';

const NAME = `${VERSION}-trial`;
const BUILD_TIMEOUT_MS = 3_000_000;
const SEPARATE = ['connector-kafka', 'exporter-kafka', 'exporter-redis'];
const LIBRARIES = ['client', 'dmn', 'exporter-api', 'feel', 'testing'];
const IMAGE_FILE = `grevy-image-${NAME}-linux-${process.arch === 'x64' ? 'amd64' : process.arch}.tar`;

describe.runIf(process.env['GREVY_RELEASE_TEST'])('a trial release', { timeout: 300_000 }, () => {
  let scratch: string;
  let buildah: Buildah;
  let clone: ReturnType<typeof scratchClone>;
  let commit: string;
  let printed: string;
  let application: Application;
  let network: Awaited<ReturnType<typeof privateNetwork>>;
  const file = (name = '') => join(clone.directory, 'release', NAME, name);
  const archiveOf = (name: string) => file(`grevy-${name}-${VERSION}.tgz`);

  beforeAll(async () => {
    scratch = mkdtempSync(join(tmpdir(), 'grevy-trial-release-'));
    buildah = new Buildah(scratch);
    await buildah.makeBaseImages();
    clone = scratchClone(join(scratch, 'clone'));
    clone.git('tag', `v${VERSION}`);
    commit = clone.git('rev-parse', 'HEAD');
    const flags = ['--skip-tests', `--node-image=${NODE_IMAGE}`, `--nats-image=${NATS_IMAGE}`];
    const { status, stdout, stderr } = clone.release(flags, buildah.environment);
    expect(status, stdout + stderr).toBe(0);
    printed = stdout;
    application = await applicationWith([file(`grevy-${VERSION}.tgz`), ...SEPARATE.map(archiveOf)]);
    network = await privateNetwork();
  }, BUILD_TIMEOUT_MS);

  afterAll(async () => {
    network?.close();
    await application?.remove();
    rmSync(scratch, { recursive: true });
  }, 600_000);

  const inApplication = () => ({ cwd: application.directory, env: userEnvironment() });
  const shell = (command: string) => network.run(['sh', '-c', command], inApplication());

  /** Starts the entry point, and resolves when the server is ready. */
  async function startContainer(container: string, flags: readonly string[], args: readonly string[] = []) {
    const { Entrypoint } = JSON.parse(await buildah.run('inspect', container)).OCIv1.config;
    // The container shares the process ids of this machine, so the signal can go straight to its first process.
    const command = ['sh', '-c', 'echo "pid $$" && exec "$@"', 'sh', ...Entrypoint, ...args];
    const env = buildah.environment;
    const child = network.start(['buildah', 'run', ...flags, container, '--', ...command], { env });
    const ended = once(child, 'close');
    const output = await outputUntil(child, 'Broker is ready!');
    const pid = Number(/^pid (\d+)/m.exec(output)?.[1]);
    const terminate = async (): Promise<number> => {
      if (child.exitCode === null) process.kill(pid, 'SIGTERM');
      return (await ended)[0];
    };
    onTestFinished(async () => void (await terminate()));
    return { terminate };
  }

  it('lists the outdated runtime dependencies', () => {
    expect(printed).toMatch(/^Outdated runtime dependencies: \d+$/m);
  });

  it('has every file with its checksum, and says that it is a trial', async () => {
    const files = [
      ...['CHANGELOG.md', 'TRIAL.txt', IMAGE_FILE, `grevy-chart-${NAME}.tgz`],
      ...[`grevy-${VERSION}.tgz`, `grevy-${VERSION}.cdx.json`],
      ...[...SEPARATE, ...LIBRARIES].map((name) => `grevy-${name}-${VERSION}.tgz`),
    ].sort();

    const checked = execFileSync('sha256sum', ['--check', 'SHA256SUMS'], { cwd: file(), encoding: 'utf8' });

    expect(readdirSync(file()).sort()).toEqual([...files, 'SHA256SUMS'].sort());
    expect(checked).toBe(files.map((name) => `${name}: OK\n`).join(''));
    expect(printed).toMatch(/This is a trial build.*\n$/);
    expect(await shell('npx grevy --version')).toBe(`${VERSION}+${commit.slice(0, 8)}.trial`);
    expect(clone.git('status', '--porcelain')).toBe('');
  });

  it('has a chart that names the image of the release', () => {
    const values = ['--set', 'image.repository=grevy,existingSecret=grevy'];
    const args = ['template', file(`grevy-chart-${NAME}.tgz`), ...values];

    expect(String(execFileSync(process.env['GREVY_HELM'] ?? 'helm', args))).toContain(`"grevy:${NAME}"`);
  });

  it('has a Redis exporter that works without a clone', async () => {
    const [port = 0] = await freePorts(1);
    const redis = spawn('redis-server', ['--port', `${port}`, '--bind', '127.0.0.1', '--save', '']);
    onTestFinished(async () => void (await stop(redis)));
    await outputUntil(redis, 'Ready to accept connections');
    const withRedis = applicationIn(application.directory, {
      ZEEBE_BROKER_EXPORTERS_REDIS_CLASSNAME: 'io.zeebe.redis.exporter.RedisExporter',
      ZEEBE_BROKER_EXPORTERS_REDIS_ARGS_REMOTEADDRESS: `redis://127.0.0.1:${port}`,
    });

    await expectFirstInstance(withRedis);

    expect(String(execFileSync('redis-cli', ['-p', `${port}`, 'keys', '*']))).toContain('zeebe:PROCESS\n');
  });

  it('has Kafka packages that load without a clone', async () => {
    const program = `
      const { KAFKA_PRODUCER } = await import('@grevy/connector-kafka');
      const { KafkaExporter } = await import('@grevy/exporter-kafka');
      console.log(KAFKA_PRODUCER.type, typeof new KafkaExporter().exportBatch);`;

    const output = await application.run(undefined, 'node', '--input-type=module', '-e', program);

    expect(output).toBe('io.camunda:connector-kafka:1 function\n');
  });

  describe('the image', () => {
    let image: string;
    let config: { Labels: object; Healthcheck: { Test: string[] } };
    beforeAll(async () => {
      await buildah.run('rmi', `localhost/grevy:${NAME}`);
      image = await buildah.run('pull', '--quiet', `oci-archive:${file(IMAGE_FILE)}`);
      ({ config } = JSON.parse(JSON.parse(await buildah.run('inspect', '--type=image', image)).Config));
    }, 600_000);

    async function newContainer(): Promise<string> {
      const container = await buildah.run('from', image);
      onTestFinished(async () => void (await buildah.run('rm', container)), 120_000);
      return container;
    }

    function newVolume(owner: number): string {
      const volume = mkdtempSync(join(scratch, 'volume-'));
      chownSync(volume, owner, owner);
      return volume;
    }

    const isHealthy = (container: string) =>
      network
        .run(['buildah', 'run', container, '--', ...config.Healthcheck.Test.slice(1)], {
          env: buildah.environment,
        })
        .then(
          () => true,
          () => false,
        );

    it('has labels, Node 26, nats-server and the SBOM, and can also be read in the format of Docker', async () => {
      const container = await newContainer();
      const inside = (command: string) => buildah.run('run', container, '--', 'sh', '-c', command);

      expect(config.Labels).toMatchObject({
        'org.opencontainers.image.version': NAME,
        'org.opencontainers.image.revision': commit,
        'org.opencontainers.image.licenses': 'Apache-2.0',
      });
      expect(await inside('id -u; node -v; nats-server -v')).toMatch(/^1000\nv26\..*\nnats-server: v2\./);
      expect(await inside('cat /usr/local/zeebe/lib/node_modules/grevy/dist/sbom.cdx.json')).toBe(
        readFileSync(file(`grevy-${VERSION}.cdx.json`), 'utf8').trim(),
      );
      expect(await buildah.run('pull', '--quiet', `docker-archive:${file(IMAGE_FILE)}`)).toBe(image);
    });

    it.for([
      { layout: 'zeebe', user: 1000, flags: [] },
      { layout: 'camunda', user: 1001, flags: ['--user=1001'] },
    ])('runs the example of the README in the layout $layout, as user $user', async (setUp) => {
      // Given
      const volume = newVolume(setUp.user);
      const flags = [...setUp.flags, `--volume=${volume}:/usr/local/${setUp.layout}/data`];
      const first = await newContainer();
      expect(await isHealthy(first)).toBe(false);
      const server = await startContainer(first, flags);
      await expect.poll(() => isHealthy(first)).toBe(true);

      // When
      await runReadmeExample();
      const [waiting] = (await shell(`npx grevy create order --variables '{"total": 20}'`)).split(' ');
      expect(await server.terminate()).toBe(0);

      // Then another container goes on with the volume.
      expect(statSync(join(volume, 'partitions')).uid).toBe(setUp.user);
      await startContainer(await newContainer(), flags);
      await outputUntil(startWorker(), 'Charging 20');
      await expect
        .poll(() => shell(`curl -s localhost:8080/v2/process-instances/${waiting}`))
        .toContain('"state":"COMPLETED"');
      expect(await shell('curl -s localhost:8080/operate/files/version.txt')).toContain(commit.slice(0, 8));
    });
  });

  function startWorker() {
    const source = examplesOf('README.md').find((each) => each.kind === 'file' && each.name === 'worker.mjs');
    writeFileSync(join(application.directory, 'worker.mjs'), source.text);
    const worker = network.start([process.execPath, 'worker.mjs'], inApplication());
    onTestFinished(async () => void (await stop(worker)));
    return worker;
  }

  async function runReadmeExample(): Promise<void> {
    const worker = startWorker();
    const commands = examplesOf('README.md').filter(
      (each) => each.kind === 'command' && each.output !== undefined,
    );
    expect(commands.at(-1).output).toContain('"charged":true');
    // Keys depend on whether the worker or the deployment comes first.
    const withoutKeys = (text: string) => text.replace(/\d{16}/g, 'KEY');
    for (const { text, output } of commands) expect(withoutKeys(await shell(text))).toBe(withoutKeys(output));
    await stop(worker);
  }

  it('builds the test engine from the sources of a clone', { timeout: BUILD_TIMEOUT_MS }, async () => {
    const values = [`NODE_IMAGE=${NODE_IMAGE}`, `NATS_IMAGE=${NATS_IMAGE}`, `COMMIT=${commit}`];
    const flags = ['--target=test-engine', '--tag=engine', ...values.map((each) => `--build-arg=${each}`)];

    await buildah.run('build', ...flags, clone.directory);

    const container = await buildah.run('from', 'engine');
    expect(await buildah.run('run', container, '--', '/usr/local/zeebe/bin/grevy', '--version')).toBe(
      `${VERSION}+${commit.slice(0, 8)}`,
    );
    await startContainer(container, [], ['--camunda-process-test']);
    expect(await shell('npx grevy example > order.bpmn && npx grevy deploy order.bpmn')).toContain('order');
  });
});
