// `grevy nats install` against a mirror on loopback. No test asks the makers' site.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import {
  ARCHIVE,
  archiveOf,
  mockMirror,
  PINNED_VERSION,
  programOf,
  sumsOf,
} from '@grevy/test-support/nats/mock-mirror';
import { run } from '@grevy/test-support/processes/run-program';
import { readText } from '@grevy/test-support/repository/repository';
import { FREE_PORTS } from '@grevy/test-support/server/running-server';
import { until } from '@grevy/test-support/waiting/until';

const PROGRAM = programOf(PINNED_VERSION);
const install = (env, stopped?) => run('grevy', ['nats', 'install'], { env, stopped });
const installed = (cache: string) =>
  readdirSync(cache).map((name) => [name, readFileSync(join(cache, name), 'utf8')]);

it('pins the version that the image and CI have', () => {
  expect(readText('Dockerfile')).toContain(`nats:${PINNED_VERSION}\n`);
  expect(readText('.ci/install')).toContain(`NATS_VERSION=v${PINNED_VERSION}\n`);
});

it('says what it downloads from where, and downloads it only once', async () => {
  const { env, cache, requests } = await mockMirror();

  const first = await install(env);
  const second = await run('grevy', ['nats', 'install', '--json'], { env });

  expect(first.stderr).toContain(`from ${env.GREVY_NATS_MIRROR}/v${PINNED_VERSION}/${ARCHIVE} to ${cache}`);
  expect(first).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('find it there') });
  const path = join(cache, 'nats-server');
  expect(JSON.parse(second.stdout)).toEqual({ version: PINNED_VERSION, path, used: path });
  expect(installed(cache)).toEqual([['nats-server', PROGRAM]]);
  expect(requests).toEqual(['SHA256SUMS', ARCHIVE]);
});

it.each([
  ['2.9.10', 'find it there'],
  ['2.15.0', 'prefer the nats-server on the PATH'],
])('says which program is used if the PATH has version %s', async (version, text) => {
  const { env } = await mockMirror();
  writeFileSync(join(env.PATH, 'nats-server'), programOf(version), { mode: 0o755 });

  expect((await install(env)).stdout).toContain(text);
});

it.each([programOf('2.15.0'), programOf(`${PINNED_VERSION}1`), ''])(
  'replaces a wrong program in the cache (%#)',
  async (wrong) => {
    const { env, cache } = await mockMirror();
    mkdirSync(cache, { recursive: true });
    writeFileSync(join(cache, 'nats-server'), wrong, { mode: 0o755 });

    expect((await install(env)).exitCode).toBe(0);
    expect(installed(cache)).toEqual([['nats-server', PROGRAM]]);
  },
);

it('lets two downloads run at once', async () => {
  const { env, cache, files } = await mockMirror();
  const archive = files.get(ARCHIVE);
  const waiting = [];
  files.set(ARCHIVE, (response) => {
    if (waiting.push(response) === 2) for (const each of waiting) each.end(archive);
  });

  const results = await Promise.all([install(env), install(env)]);

  expect(results.map(({ exitCode }) => exitCode)).toEqual([0, 0]);
  expect(installed(cache)).toEqual([['nats-server', PROGRAM]]);
});

const published = (archive: Buffer) => ({ [ARCHIVE]: archive, SHA256SUMS: sumsOf(archive) });
const brokenOff = (response) =>
  response.writeHead(200, { 'content-length': 99 }).write('a', () => response.destroy());

it.each([
  ['a missing archive', () => ({ [ARCHIVE]: undefined }), /responds with status 404/],
  ['a download that breaks off', () => ({ [ARCHIVE]: brokenOff }), /failed: \w/],
  ['a wrong checksum', () => ({ [ARCHIVE]: archiveOf(`${PROGRAM}# changed`) }), /checksum is \w{64}, but/],
  ['a sign-in page', () => ({ SHA256SUMS: '<html>' }), /SHA256SUMS does not list/],
  ['a file that is no archive', () => published(Buffer.from('garbled')), /incorrect header/],
  ['an archive without the program', () => published(archiveOf(PROGRAM, 'other')), /has no file/],
  ['another version', () => published(archiveOf(programOf('2.14.0'))), /does not start as version/],
])('installs nothing after %s, and names the remedies', async (_, changes, reason) => {
  const { env, cache, files } = await mockMirror();
  for (const [name, content] of Object.entries(changes())) files.set(name, content);

  const { exitCode, stderr } = await install(env);

  expect(stderr).toMatch(reason);
  expect(stderr).toMatch(/GREVY_NATS_MIRROR.*install Go.*GREVY_NATS_SERVER/);
  expect([exitCode, installed(cache)]).toEqual([1, []]);
});

it.each(['SIGTERM', 'SIGKILL'])('recovers from a download that %s has interrupted', async (signal) => {
  const { env, cache, files, requests } = await mockMirror();
  const archive = files.get(ARCHIVE);
  files.set(ARCHIVE, (response) => response.write('a'));
  const stop = new AbortController();
  const interrupted = install(env, stop.signal);
  await until(() => requests.includes(ARCHIVE));

  stop.abort(signal);
  await interrupted;

  expect(readdirSync(cache)).toEqual(signal === 'SIGKILL' ? [expect.stringMatching(/^fetch-/)] : []);
  files.set(ARCHIVE, archive);
  await install(env);
  expect(installed(cache)).toEqual([['nats-server', PROGRAM]]);
});

it('gives both reasons if the build with Go fails too', async () => {
  const { env, files } = await mockMirror();
  files.clear();
  const go = '#!/bin/sh\n[ "$1" = version ] || { echo "requires go >= 1.26" >&2; exit 1; }';
  writeFileSync(join(env.PATH, 'go'), go, { mode: 0o755 });

  const { exitCode, stderr } = await install(env);

  expect(stderr).toMatch(/grevy: .*status 404.*requires go >= 1.26.*update Go/s);
  expect(exitCode).toBe(1);
});

it('rejects a mirror with a password, without printing it', async () => {
  const { env, requests } = await mockMirror();

  const { exitCode, stderr } = await install({
    ...env,
    GREVY_NATS_MIRROR: env.GREVY_NATS_MIRROR.replace('//', '//ann:hidden@'),
  });

  expect([exitCode, stderr.includes('hidden'), requests]).toEqual([2, false, []]);
});

it('is named by a broker without nats-server, which fetches nothing', async () => {
  const { env, requests } = await mockMirror();
  const cluster = { ZEEBE_BROKER_GATEWAY_ENABLE: 'false', GREVY_CLUSTER_SECRET: 'a secret of the tests' };

  const { exitCode, stderr } = await run('grevy', ['start', ...FREE_PORTS, '--data', env.TMPDIR], {
    env: { ...env, ...cluster },
  });

  expect(stderr).toContain('Run "grevy nats install"');
  expect([exitCode, requests]).toEqual([1, []]);
});
