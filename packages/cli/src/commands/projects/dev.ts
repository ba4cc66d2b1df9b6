/** `grevy dev [COMMAND…]`: runs a server and the application, and applies each saved file, until Ctrl-C (ADR 305). */
import { cacheFiles } from '@grevy/protocol/file-cache';
import { existsSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { orDefaultFolder } from '../../check/default-folder.js';
import type { DevOptions } from '../../dev/dev-options.js';
import { printError, printLine } from '../../dev/dev-output.js';
import { DevProject } from '../../dev/dev-project.js';
import { settingsFiles } from '../../dev/dev-settings.js';
import { FileEvents } from '../../dev/file-events.js';
import { onSave, type WatchedFiles } from '../../dev/on-save.js';
import { modelsAndContract, sourceFiles } from '../../dev/watched-files.js';
import { DEV_POLL_MS } from '../../limits.js';
import { UsageFailure } from '../../terminal/failure.js';
import { stopSignal } from '../../terminal/stop-signals.js';
import { limitStop } from '../server/start.js';

const USUAL_MAIN_FILE = 'src/main.ts';

/**
 * Runs `grevy dev`. Failures after the start are printed, and do not end the command.
 * @throws CommandFailure if the server cannot start the first time
 */
export async function dev(given: readonly string[], options: DevOptions): Promise<void> {
  const command = given.length === 0 && existsSync(USUAL_MAIN_FILE) ? ['tsx', USUAL_MAIN_FILE] : given;
  const models = await orDefaultFolder(options.models ?? []);
  const missing = [...models, ...(options.watch ?? [])].find((path) => !existsSync(path));
  if (missing !== undefined) throw new UsageFailure(`${missing} does not exist`);
  const sources = sourceFiles(command.length === 0 ? [] : options.watch);
  // List the files once here, so that a project with too many files fails. The poller would swallow that error.
  await sources.find();

  cacheFiles();
  const stopped = stopAtSignal();
  const project = new DevProject(command, models, options, stopped);
  const settings = listed(() => settingsFiles(options));
  const events = new FileEvents();
  try {
    for (const root of new Set(['.', ...models, ...(options.watch ?? [])])) await events.watch(root);
    const steps: (readonly [number, () => Promise<void>])[] = [
      [DEV_POLL_MS.models, await onSave(events, modelsAndContract(models), () => project.applyModels())],
      [DEV_POLL_MS.code, await onSave(events, sources, () => project.restartApplication())],
      [DEV_POLL_MS.code, await onSave(events, settings, () => project.applySettings())],
      [DEV_POLL_MS.problems, () => project.printProblems()],
    ];
    for (const module of options.module ?? []) {
      const advise = () => printLine(`Restart grevy dev to load the new connectors of ${module}.`);
      steps.push([
        DEV_POLL_MS.code,
        await onSave(
          events,
          listed(() => [module]),
          advise,
        ),
      ]);
    }
    await project.start();
    if (command.length === 0)
      printLine('No application runs. Name its command, as in: grevy dev python worker.py');
    printLine('Watching for changes. Ctrl-C stops.');
    await Promise.all(
      steps.map(async ([periodMs, step]) => {
        while (await delay(periodMs, true, { signal: stopped }).catch(() => false))
          await step().catch(printError);
      }),
    );
  } finally {
    events.close();
    await project.stop();
  }
}

function listed(files: () => readonly string[]): WatchedFiles {
  return { find: () => Promise.resolve(files()) };
}

function stopAtSignal(): AbortSignal {
  const stop = new AbortController();
  stop.signal.addEventListener('abort', () => limitStop({ error: printLine }));
  void stopSignal(() => undefined).then(() => stop.abort());
  // The application runs in its own process group, so it does not get the terminal's signals. This process therefore has to stop
  // it.
  for (const signal of ['SIGHUP', 'SIGQUIT']) process.on(signal, () => stop.abort());
  return stop.signal;
}
