/** The server, the models and the application of `grevy dev`. Changes are applied one at a time, in the order of their arrival. */
import type { Server } from '@grevy/server';
import { counted } from '../terminal/counted.js';
import { reportOf } from '../terminal/failure.js';
import { ApplicationProcess } from './application-process.js';
import type { DevOptions } from './dev-options.js';
import { printError, printLine } from './dev-output.js';
import { type DevSettings, loadDevSettings } from './dev-settings.js';
import { ProjectModels } from './project-models.js';
import { startDevServer, type StartedServer } from './start-dev-server.js';

export class DevProject {
  readonly #models: ProjectModels;
  /** The most recently started server. It stays set after that server has stopped. */
  #last: { readonly settings: DevSettings; readonly server: Server } | undefined;
  #started: StartedServer | undefined;
  #application: ApplicationProcess | undefined;
  #queue: Promise<void> = Promise.resolve();

  /**
   * Creates the project without starting anything.
   * @param command the application's program and its arguments; empty if there is no application
   */
  constructor(
    private readonly command: readonly string[],
    modelPaths: readonly string[],
    private readonly options: DevOptions,
    private readonly stopped: AbortSignal,
  ) {
    this.#models = new ProjectModels(modelPaths);
  }

  start(): Promise<void> {
    return this.#enqueue(() => this.#start(loadDevSettings(this.options)));
  }

  /** Applies the saved models. It also restarts an application that has exited, because a model may have caused the exit. */
  applyModels(): Promise<void> {
    return this.#enqueue(() => this.#applyModels());
  }

  restartApplication(): Promise<void> {
    return this.#enqueue(async () => {
      printLine('Restarting the application.');
      await this.#stopApplication();
      this.#startApplication();
    });
  }

  applySettings(): Promise<void> {
    return this.#enqueue(async () => {
      try {
        const settings = loadDevSettings(this.options);
        printLine('Restarting the server with the new settings.');
        await this.#stop();
        await this.#start(settings);
      } catch (error) {
        printLine(`${reportOf(error).message}\nThe previous settings stay in effect.`);
        if (this.#started === undefined && this.#last !== undefined) await this.#start(this.#last.settings);
      }
    });
  }

  printProblems(): Promise<void> {
    return this.#enqueue(async () => this.#started?.report.print());
  }

  stop(): Promise<void> {
    return this.#enqueue(() => this.#stop());
  }

  #enqueue(change: () => Promise<void>): Promise<void> {
    const result = this.#queue.then(change);
    this.#queue = result.catch(() => undefined);
    return result;
  }

  async #start(settings: DevSettings): Promise<void> {
    this.#started = await startDevServer(settings, this.#last?.server);
    this.#last = { settings, server: this.#started.server.running };
    await this.#applyModels();
  }

  async #stop(): Promise<void> {
    await this.#stopApplication();
    await this.#started?.connectors?.stop();
    await this.#started?.server.running.stop();
    this.#started = undefined;
  }

  async #applyModels(): Promise<void> {
    if (this.#started !== undefined) await this.#models.apply(this.#started.server).catch(printError);
    if (this.#application === undefined) this.#startApplication();
  }

  #startApplication(): void {
    if (this.#started === undefined || this.command.length === 0 || this.stopped.aborted) return;
    const application = new ApplicationProcess(this.command, this.#started.applicationVariables);
    this.#application = application;
    this.#started.report.applicationStarted();
    void application.ended.then((ending) =>
      this.#enqueue(async () => {
        if (this.#application !== application || this.stopped.aborted) return;
        printLine(`The application ${ending}. Save a file to start it again.`);
        await this.#stopApplication();
      }),
    );
  }

  async #stopApplication(): Promise<void> {
    if (this.#application === undefined) return;
    await this.#application.stop();
    this.#application = undefined;
    const { released = 0, kept = [] } =
      (await this.#started?.server.releaseAbandonedJobs().catch(printError)) ?? {};
    if (released > 0) printLine(`Released ${counted(released, 'job')} of the application.`);
    for (const { worker, jobType } of kept)
      printLine(
        `The worker '${worker}' keeps its jobs, because another program works on the type '${jobType}'.`,
      );
  }
}
