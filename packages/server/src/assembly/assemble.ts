/**
 * Starts and stops a server, a standalone gateway or an embedded engine. Each consists of a backend, which gives access to the
 * partitions, and a frontend, which serves clients (ADR 26). This file imports neither, so each program loads only the ones that
 * it uses.
 */
import type { Bus, CommandTarget } from '@grevy/protocol';
import type { ReadModel } from '@grevy/read-model';
import type { ServerState } from '@grevy/rest';

/** The parts of a started backend that every frontend needs. */
export interface RunningBackend {
  readonly bus: Bus & CommandTarget;
  readonly readModel: ReadModel | undefined;
  readonly state: Pick<ServerState, 'partitions'>;
}

export interface Backend<Running extends RunningBackend> {
  start(): Promise<Running>;
  /** Closes the parts that have been started. It is also called after a failed start. */
  close(): Promise<void>;
}

export interface Frontend<Running extends RunningBackend, Handle> {
  /** Opens the health probes, which respond while the backend starts and until it has closed. */
  openProbes?(): Promise<void>;
  serve(backend: Running): Promise<Handle>;
  /** Takes no more requests, and lets those in flight end. */
  stopServing(): Promise<void>;
  closeProbes?(): Promise<void>;
}

/**
 * Starts the backend and the frontend, which serve once the promise resolves.
 * @throws the error of a part that fails to start, after closing all other parts
 */
export async function assemble<Running extends RunningBackend, Handle>(
  backend: Backend<Running>,
  frontend: Frontend<Running, Handle>,
): Promise<Handle & { stop(): Promise<void> }> {
  const stop = async (): Promise<void> => {
    await frontend.stopServing();
    await backend.close();
    await frontend.closeProbes?.();
  };
  let stopped: Promise<void> | undefined;
  try {
    await frontend.openProbes?.();
    const handle = await frontend.serve(await backend.start());
    return { ...handle, stop: () => (stopped ??= stop()) };
  } catch (error) {
    await stop();
    throw error;
  }
}
