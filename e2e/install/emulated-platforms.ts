// The package, installed for another platform and run with that platform's Node.js: under Wine, or under QEMU for ARM64.
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { cp, mkdir, readdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import { applicationWith, type Application } from '@grevy/test-support/install/application';
import { packed } from '@grevy/test-support/install/archives';
import { cachedTool, execute } from '@grevy/test-support/processes/tool-cache';

export const SLOW = { timeout: 600_000, interval: 2_000 };

export class EmulatedPlatform {
  /** @param node the command that starts Node.js */
  constructor(
    readonly application: Application,
    private readonly node: readonly string[],
    private readonly variables: Readonly<Record<string, string>>,
  ) {}

  /** Starts Node.js, at most until the test ends. The output goes to a file, because Wine cannot write to a pipe of Linux. */
  start(...args: readonly string[]) {
    const { directory } = this.application;
    const outputFile = join(directory, `${randomUUID()}.log`);
    const descriptor = openSync(outputFile, 'a');
    const [program, ...flags] = this.node;
    const child = spawn(program, [...flags, ...args], {
      cwd: directory,
      env: {
        PATH: process.env['PATH'],
        HOME: directory,
        LANG: 'C.UTF-8',
        AWS_EC2_METADATA_DISABLED: 'true',
        ...this.variables,
      },
      stdio: ['ignore', descriptor, descriptor],
    });
    closeSync(descriptor);
    const ended = once(child, 'exit');
    const kill = async () => {
      child.kill('SIGKILL');
      await ended;
    };
    onTestFinished(kill);
    const output = () => readFileSync(outputFile, 'utf8');
    const succeeded = async () => {
      expect(await ended, output()).toEqual([0, null]);
      return output();
    };
    return {
      kill,
      succeeded,
      async outputUntil(text: string) {
        await expect
          .poll(() => output().includes(text) || (child.exitCode ?? child.signalCode) !== null, SLOW)
          .toBe(true);
        expect(output()).toContain(text);
        return output();
      },
      pressCtrlC() {
        child.kill('SIGINT');
        return succeeded();
      },
    };
  }
}

async function installedFor(os: string, cpu: string): Promise<Application> {
  return applicationWith([`--os=${os}`, `--cpu=${cpu}`, '--ignore-scripts', ...(await packed('grevy'))]);
}

const NODE_VERSION = '26.15.0';

const onDriveZ = (path: string) => `Z:${path.replaceAll('/', '\\')}`;

export async function windows(): Promise<EmulatedPlatform> {
  const tools = await cachedTool('wine-node-26', async (directory) => {
    await copyNode('win-x64', 'node.exe', directory, join(directory, 'node/node.exe'));
    // The package has only the program. npm runs on every system, so this machine's copy is added as the installer does.
    const npm = join(process.execPath, '../../lib/node_modules/npm');
    await cp(npm, join(directory, 'node/node_modules/npm'), { recursive: true });
    for (const name of ['npm.cmd', 'npx.cmd'])
      await cp(join(npm, 'bin', name), join(directory, 'node', name));
    await execute('wine', ['winecfg', '-v', 'win10'], directory, { WINEPREFIX: join(directory, 'prefix') });
  });
  return new EmulatedPlatform(await installedFor('win32', 'x64'), ['wine', join(tools, 'node/node.exe')], {
    WINEPREFIX: join(tools, 'prefix'),
    WINEPATH: onDriveZ(join(tools, 'node')),
    WINEDEBUG: '-all',
    NODE_OPTIONS: `--require "Z:${fileURLToPath(new URL('wine-preload.cjs', import.meta.url))}"`,
    npm_config_update_notifier: 'false',
  });
}

/** QEMU and the libraries come from Debian 13, because the QEMU of Debian 12 crashes on LMDB's map of 64 GiB. */
export async function arm64(): Promise<EmulatedPlatform> {
  const tools = await cachedTool('qemu-arm64-node-26', async (directory) => {
    await unpackFromDebian13(directory);
    const root = join(directory, 'root');
    await copyNode('linux-arm64', 'node', directory, join(root, 'usr/bin/node'));
    await symlink('usr/lib', join(root, 'lib'));
    // The kernel cannot start an ARM64 program, so child processes of Node.js have to go through the script as well.
    const script = join(directory, 'node');
    await writeFile(`${script}.cjs`, `process.execPath = ${JSON.stringify(script)};`);
    const command = `"${root}/usr/bin/qemu-aarch64" -cpu cortex-a72 -L "${root}" "${root}/usr/bin/node"`;
    await writeFile(script, `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
  });
  return new EmulatedPlatform(await installedFor('linux', 'arm64'), [join(tools, 'node')], {
    NODE_OPTIONS: `--require "${tools}/node.cjs"`,
    // The threads of each further partition cost minutes of emulation.
    ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '1',
  });
}

/** Copies the official build of Node.js for a platform out of its npm package, which is installed below `directory`. */
async function copyNode(platform: string, program: string, directory: string, target: string): Promise<void> {
  const flags = ['--force', '--no-audit', '--no-fund', '--ignore-scripts', '--prefix', directory];
  await execute('npm', ['install', ...flags, `node-${platform}@${NODE_VERSION}`], directory);
  await cp(join(directory, `node_modules/node-${platform}/bin`, program), target);
}

/** APT gets lists of its own, so the packages of the machine stay as they are. */
async function unpackFromDebian13(directory: string): Promise<void> {
  const archives = join(directory, 'archives');
  for (const folder of ['lists', 'archives'])
    await mkdir(join(directory, folder, 'partial'), { recursive: true });
  await writeFile(join(directory, 'status'), '');
  await writeFile(
    join(directory, 'sources.list'),
    'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg target=Packages] http://deb.debian.org/debian trixie main\n',
  );
  const options = [
    `Dir::Etc::SourceList=${directory}/sources.list`,
    'Dir::Etc::SourceParts=-',
    `Dir::State=${directory}`,
    `Dir::State::status=${directory}/status`,
    `Dir::Cache=${directory}`,
    'APT::Architecture=arm64',
    'APT::Architectures=arm64,amd64',
  ].flatMap((option) => ['-o', option]);
  const apt = (...args: readonly string[]) => execute('apt-get', [...options, '-qq', ...args], archives);
  await apt('update');
  await apt('install', '--download-only', '--no-install-recommends', 'libstdc++6', 'libatomic1');
  await apt('download', 'qemu-user:amd64');
  for (const file of await readdir(archives)) {
    if (file.endsWith('.deb')) await execute('dpkg-deb', ['-x', file, '../root'], archives);
  }
}
