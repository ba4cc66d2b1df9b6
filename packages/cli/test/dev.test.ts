// What `grevy dev` does with the files of a project. dev.system.test.ts has a real server and application.
import { DevelopmentServer } from '@grevy/server/development';
import { put } from '@grevy/test-support/mocks/temporary-files';
import { modelToXml } from '@grevy/test-support/models/model-language';
import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import { existsSync } from 'node:fs';
import timers from 'node:timers/promises';
import { beforeEach, expect, it, vi } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { dev } from '../src/commands/projects/dev.js';
import { ApplicationProcess } from '../src/dev/application-process.js';
import { loadDevSettings } from '../src/dev/dev-settings.js';
import { FileEvents } from '../src/dev/file-events.js';
import { ProblemReport } from '../src/dev/problem-report.js';
import { ProjectModels } from '../src/dev/project-models.js';
import { startDevServer } from '../src/dev/start-dev-server.js';
import { MAX_STOP_MS } from '../src/limits.js';
import { inFolderWith, mockTerminal, signals, stub } from './mock-process.js';
import { expectTranscript, record } from './transcript.js';

vi.mock('../src/terminal/force-exit.js', () => ({ forceExit: () => process.exit(1) }));

const MODEL = modelToXml('process order\n start: startEvent\n end: endEvent\n f: start -> end');
const ADDRESSES = `Gateway (gRPC): 127.0.0.1:5
  Monitor: http://localhost:6/operate
  Task list: http://localhost:6/tasklist`;
const DEPLOYED = 'Deployed process order, version 1.';
const UNCHANGED = '…need no new version.';
let server, processesMetadata;

mockTerminal();
beforeEach(() => {
  inFolderWith({ 'models/a.bpmn': MODEL, 'a.yaml': '{}' });
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  processesMetadata = [{ bpmnProcessId: 'order', version: 1 }];
  const [gatewayAddress, restAddress] = [5, 6].map((port) => ({ host: '127.0.0.1', port }));
  server = {
    running: { gatewayAddress, restAddress, stop: () => record('> stop server') },
    instances: { versions: () => [] },
    deploy: () => ({ processesMetadata, decisionsMetadata: [], formMetadata: [], resourceMetadata: [] }),
    releaseAbandonedJobs: async () => undefined,
  };
  vi.spyOn(DevelopmentServer, 'start').mockResolvedValue(server);
  vi.spyOn(ProblemReport.prototype, 'print').mockResolvedValue();
  vi.spyOn(ApplicationProcess.prototype, 'stop').mockImplementation(() => record('> stop application'));
  stub(childProcess, 'spawn', (program, args) => record('> run', program, ...args) ?? new EventEmitter());
});

/** Saves the files after the first poll, and sends the signal after the fourth. Each round waits for all four loops. */
function saveAndStop(files: object, signalName: string) {
  const paused = [];
  let rounds = 0;
  // As on a mounted folder, no event arrives, and the polls notice the files.
  vi.spyOn(FileEvents.prototype, 'watch').mockResolvedValue();
  vi.spyOn(performance, 'now').mockImplementation(() => rounds * 1_000);
  stub(
    timers,
    'setTimeout',
    (_ms, value, { signal }) =>
      new Promise((resolve, reject) => {
        signal.throwIfAborted();
        if (rounds === 4) signal.addEventListener('abort', reject);
        if (paused.push(resolve) < 4) return;
        if (++rounds === 2) put('.', files);
        if (rounds > 4) signals.emit(signalName);
        else for (const resume of paused.splice(0)) resume(value);
      }),
  );
}

tableTest([
  ['models/a.bpmn', [], {}, UNCHANGED],
  ['src/main.ts', [], {}, 'Restarting the application.\n> stop application\n> run …tsx…main.ts…'],
  ['src/main.ts', ['python'], { watch: ['models'] }, ''],
  [
    'a.yaml',
    [],
    { config: ['a.yaml'] },
    `Restarting the server…\n> stop application\n> stop server\n${ADDRESSES}\n${UNCHANGED}\n> run …`,
  ],
])('applies a saved %s once (command %j, options %j)', async (file, command, options, expected) => {
  put('.', { 'src/main.ts': '' });
  saveAndStop({ [file]: file.endsWith('.bpmn') ? `${MODEL}\n` : '{ }' }, 'SIGINT');
  await dev(command, options);
  expectTranscript(`${ADDRESSES}
    ${DEPLOYED}
    > run …${command[0] ?? 'tsx'}…
    Watching for changes…
    ${expected}
    > stop application
    > stop server`);
});

it('runs without an application, survives a failed poll, and stops when its terminal is closed', async () => {
  ProblemReport.prototype.print.mockRejectedValueOnce(new Error('Busy'));
  saveAndStop({ 'a.py': '' }, 'SIGHUP');
  await dev([], {});
  vi.advanceTimersByTime(MAX_STOP_MS);
  expectTranscript(`${ADDRESSES}
    ${DEPLOYED}
    No application runs…
    Watching for changes…
    grevy: Busy
    > stop server
    The server did not stop within…
    exit 1`);
});

it.each(['models', 'watch'])('refuses a missing path in --%s', async (name) => {
  await expect(dev([], { [name]: ['none'] })).rejects.toThrow('none does not exist');
});

it('deploys only models without errors, and writes types only for TypeScript', async () => {
  const models = new ProjectModels(['models']);
  await models.apply(server);
  expect(existsSync('grevy-types.d.ts')).toBe(false);
  processesMetadata = [{ bpmnProcessId: 'other', version: 2 }];
  for (const files of [{ 'tsconfig.json': '{}' }, { 'models/a.bpmn': '<' }]) {
    put('.', files);
    await models.apply(server);
  }
  expectTranscript(`${DEPLOYED}
    Deployed process other, version 2.
    The process order is no longer among the models, but stays deployed.
    …grevy-types.d.ts…
    …a.bpmn…error…
    Nothing was deployed, because of 1 error.`);
});

it.each([
  ['7', true, [7, 8]],
  ['0', true, [5, 6]],
  ['0', false, [0, 0]],
])('listens on the named port %s, or on that of the previous server (%s)', async (port, isRestart, ports) => {
  await startDevServer(
    loadDevSettings({ port, restPort: port.replace('7', '8') }),
    isRestart ? server.running : undefined,
  );
  const host = '127.0.0.1';
  expect(DevelopmentServer.start.mock.lastCall).toMatchObject([
    { host, port: ports[0], rest: { host, port: ports[1] } },
  ]);
});

it('offers Play unless the settings turn it off', () => {
  expect(loadDevSettings({}).server.rest.hasPlay).toBe(true);
  vi.stubEnv('GREVY_MONITOR_PLAY', 'false');
  expect(loadDevSettings({}).server.rest.hasPlay).toBe(false);
});

it.each([
  ['http', undefined, undefined],
  ['https', {}, 'production'],
])('gives the application credentials and %s addresses', async (scheme, tls, mode) => {
  vi.stubEnv('NODE_ENV', mode);
  const settings = { ...loadDevSettings({}), credentials: { USER: 'a' } };
  settings.server = { host: '127.0.0.1', gateway: { tls }, rest: { tls, contextPath: '/shop' } };
  expect((await startDevServer(settings)).applicationVariables).toMatchObject({
    USER: 'a',
    NODE_ENV: mode ?? 'development',
    ZEEBE_INSECURE_CONNECTION: String(scheme === 'http'),
    CAMUNDA_GRPC_ADDRESS: `${scheme}://127.0.0.1:5`,
    CAMUNDA_REST_ADDRESS: `${scheme}://localhost:6/shop`,
  });
});

it('logs only the warnings of the server that it does not print itself', async () => {
  vi.stubEnv('ZEEBE_LOG_LEVEL', 'info');
  await startDevServer(loadDevSettings({}));
  const [{ logger, loggers }] = DevelopmentServer.start.mock.lastCall;
  vi.spyOn(loggers.logger('grevy.server'), 'warn').mockImplementation(record);
  for (const name of ['incidentKey', 'resourceName', 'disk']) logger.warn({ [name]: 1 }, 'Full');
  expectTranscript(`${ADDRESSES}\n{"disk":1} Full`);
  expect(['info', 'debug'].map(logger.isLevelEnabled)).toEqual([true, false]);
});
