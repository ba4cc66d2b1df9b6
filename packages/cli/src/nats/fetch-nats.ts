/** Puts the pinned `nats-server` into the user's cache, by a download or else by a build with Go (ADR 36). */
import { execFile } from 'node:child_process';
import { mkdir, rename, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { cachedProgram, hasVersion, PINNED_VERSION } from '@grevy/cluster/server-program';
import {
  ConfigurationError,
  readConfiguration,
  SETTINGS,
  type ConfigurationSources,
} from '@grevy/configuration';
import { messageOf } from '@grevy/protocol/message-of';
import { createTemporaryDirectory } from '@grevy/runtime/temporary-directory';
import { CommandFailure, UsageFailure } from '../terminal/failure.js';
import { formatLines } from '../terminal/format-text.js';
import type { OutputOptions } from '../terminal/output.js';
import { ProgressBar } from '../terminal/progress-bar.js';
import { archiveUrl, downloadProgram } from './nats-archive.js';

const GO_MODULE = `github.com/nats-io/nats-server/v2@v${PINNED_VERSION}`;
const BY_HAND = `install nats-server ${PINNED_VERSION} yourself, and put it on the PATH or set GREVY_NATS_SERVER to its path`;

export interface NatsSettings {
  readonly server: string | undefined;
  readonly mirror: string;
}

/** @throws UsageFailure if the settings are invalid, or this platform runs no cluster */
export function natsSettings(sources: ConfigurationSources): NatsSettings {
  if (process.platform === 'win32')
    throw new UsageFailure('A cluster does not run on Windows. Use WSL instead.');
  try {
    const { configuration } = readConfiguration(sources);
    const server = configuration.value(SETTINGS['grevy.nats.server']);
    return { server, mirror: configuration.value(SETTINGS['grevy.nats.mirror']) };
  } catch (error) {
    throw error instanceof ConfigurationError ? new UsageFailure(error.message, { cause: error }) : error;
  }
}

/**
 * Fetches the program unless the cache has it. Each run works in a directory of its own, and renames only a program that it has
 * seen start. Concurrent and interrupted runs therefore never leave a partial file in place.
 * @returns the program's path
 * @throws CommandFailure if neither route succeeds
 */
export async function fetchNats(
  mirror: string,
  options: OutputOptions,
  stopped: AbortSignal,
): Promise<string> {
  const target = cachedProgram();
  if (await hasVersion(target, PINNED_VERSION)) return target;
  if (!/^https?:\/\/[^@?#]+$/.test(mirror) || !URL.canParse(mirror))
    throw new UsageFailure(
      'GREVY_NATS_MIRROR (grevy.nats.mirror) needs an HTTP URL without a password or a query.',
    );
  const parent = dirname(target);
  await mkdir(parent, { recursive: true, mode: 0o700 }).catch((error: unknown) => {
    throw new CommandFailure(
      `${messageOf(error)}\nSet XDG_CACHE_HOME to a folder that you can write to, or ${BY_HAND}.`,
    );
  });
  const staging = await createTemporaryDirectory({ prefix: 'fetch-', parent });
  const staged = join(staging.path, 'nats-server');
  try {
    const url = archiveUrl(mirror);
    announce(options, `Downloading nats-server ${PINNED_VERSION} from ${url.href} to ${parent}`);
    const bar = new ProgressBar('Downloading', options.json !== true);
    try {
      const program = await bar.during(downloadProgram(url, { signal: stopped, onProgress: bar.update }));
      await writeFile(staged, program, { mode: 0o755 });
      await checkVersion(staged);
    } catch (error) {
      stopped.throwIfAborted();
      await buildWithGo(staged, `The download of nats-server failed: ${messageOf(error)}`, options, stopped);
    }
    await rename(staged, target);
    return target;
  } finally {
    await staging.remove();
  }
}

/** @param downloadProblem why the program was not downloaded */
async function buildWithGo(
  program: string,
  downloadProblem: string,
  options: OutputOptions,
  signal: AbortSignal,
): Promise<void> {
  const cwd = dirname(program);
  // The makers build without cgo too, so no C compiler is needed.
  const env = { ...process.env, GOBIN: cwd, GOTMPDIR: cwd, CGO_ENABLED: '0' };
  const go = (...args: string[]) => promisify(execFile)('go', args, { cwd, env, signal });
  const failure = (problem: string, remedy: string): CommandFailure =>
    new CommandFailure(
      `${downloadProblem}\n${problem}\nSet HTTPS_PROXY or GREVY_NATS_MIRROR so that the download works, or ${remedy}. Or ${BY_HAND}.`,
    );
  await go('version').catch(() => {
    throw failure('It cannot be built either, because Go is not installed.', 'install Go');
  });
  announce(
    options,
    `${downloadProblem}\nBuilding it with "go install ${GO_MODULE}", which can take a few minutes`,
  );
  try {
    await new ProgressBar('Building', options.json !== true).during(go('install', GO_MODULE));
    await checkVersion(program);
  } catch (error) {
    throw failure(`The build failed too: ${messageOf(error).trim()}`, 'repair or update Go');
  }
}

async function checkVersion(program: string): Promise<void> {
  if (!(await hasVersion(program, PINNED_VERSION)))
    throw new Error(`the program does not start as version ${PINNED_VERSION}`);
}

/** Says what is fetched from where. This goes to standard error, so that standard output has only the result. */
function announce({ json }: OutputOptions, message: string): void {
  process.stderr.write(formatLines(`${json === true ? JSON.stringify({ message }) : message}\n`));
}
