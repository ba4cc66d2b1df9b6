// Builds and runs images without a container engine or a registry: Buildah with chroot isolation, as root.
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { userEnvironment } from '@grevy/test-support/install/application';
import { installed } from '@grevy/test-support/install/node-versions';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { NEWEST_NODE, nodeProgram } from '@grevy/test-support/processes/node-programs';
import { cachedTool, execute } from '@grevy/test-support/processes/tool-cache';

const run = promisify(execFile);
const HOST_CERTIFICATES = '/etc/ssl/certs/ca-certificates.crt';

export const NODE_IMAGE = 'localhost/node:26';
export const NATS_IMAGE = 'localhost/nats:2';

export class Buildah {
  /** Keeps all images and containers in the directory. */
  readonly environment: NodeJS.ProcessEnv;

  constructor(directory: string) {
    const file = join(directory, 'storage.conf');
    const paths = `graphroot = "${directory}/storage"\nrunroot = "${directory}/run"`;
    writeFileSync(file, `[storage]\ndriver = "vfs"\n${paths}\n`);
    this.environment = { ...userEnvironment(), CONTAINERS_STORAGE_CONF: file, BUILDAH_ISOLATION: 'chroot' };
  }

  async run(...args: readonly string[]): Promise<string> {
    return (await run('buildah', args, { env: this.environment, maxBuffer: 2 ** 26 })).stdout.trim();
  }

  /** Makes what the Dockerfile needs of the official images of Node and NATS. */
  async makeBaseImages(): Promise<void> {
    const node = await installed('26');
    if (node === undefined || NATS_SERVER === undefined) throw new Error('It needs Node 26 and nats-server.');
    // Node.js 26 links against libatomic, which its official image has too.
    const debian = await cachedTool('debian-bookworm-libatomic', (directory) =>
      execute('debootstrap', ['--variant=minbase', '--include=libatomic1', 'bookworm', 'root'], directory),
    );
    const base = await this.run('from', 'scratch');
    await this.run('add', base, join(debian, 'root'), '/');
    // The build of conda-forge reads files from where it was installed, so only its npm is taken.
    await this.run('add', base, await nodeProgram(NEWEST_NODE), '/usr/local/bin/node');
    await this.run('add', base, join(node.bin, '../lib/node_modules/npm'), '/usr/local/lib/node_modules/npm');
    await this.run(
      'run',
      base,
      '--',
      '/bin/ln',
      '-s',
      '../lib/node_modules/npm/bin/npm-cli.js',
      '/usr/local/bin/npm',
    );
    await this.run('config', '--env', 'PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', base);
    // npm has to trust the registry as it does on this machine, which may use a mirror.
    if (existsSync(HOST_CERTIFICATES)) {
      await this.run('add', base, HOST_CERTIFICATES, HOST_CERTIFICATES);
      await this.run('config', '--env', `NODE_EXTRA_CA_CERTS=${HOST_CERTIFICATES}`, base);
    }
    await this.run('run', base, '--', 'useradd', '--uid=1000', '--user-group', '--create-home', 'node');
    await this.run('commit', '--quiet', '--rm', base, NODE_IMAGE);

    const nats = await this.run('from', 'scratch');
    const { stdout: program } = await run('sh', ['-c', 'realpath "$(command -v "$0")"', NATS_SERVER]);
    await this.run('add', nats, program.trim(), '/nats-server');
    await this.run('commit', '--quiet', '--rm', nats, NATS_IMAGE);
  }
}

/** A network with nothing but a loopback interface, in which a container and its clients have the default ports. */
export async function privateNetwork() {
  const holder = spawn('unshare', ['--net', 'sh', '-c', 'ip link set lo up && echo up && exec cat']);
  await Promise.race([once(holder.stdout, 'data'), once(holder, 'exit')]);
  if (holder.exitCode !== null) throw new Error('This machine does not permit a network namespace.');
  const enter = ['--target', String(holder.pid), '--net'];
  type Options = { readonly cwd?: string; readonly env: NodeJS.ProcessEnv };
  return {
    start: (command: readonly string[], options: Options): ChildProcess =>
      spawn('nsenter', [...enter, ...command], options),
    run: async (command: readonly string[], options: Options): Promise<string> =>
      (await run('nsenter', [...enter, ...command], options)).stdout.trim(),
    close: () => void holder.kill(),
  };
}
