/** The control service of a test engine, for zeebe-process-test and others that speak its protocol (spec 05 §A). */
import {
  DEFAULT_CONNECTION_SETTINGS,
  GrpcError,
  SILENT,
  StatusCode,
  startHttp2Transport,
  type MethodHandler,
  type ResponseStream,
} from '@grevy/gateway';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { MAX_CONTROL_REQUEST_BYTES, MAX_UNREAD_RECORD_BYTES } from '../limits.js';
import {
  CONTROL_SERVICE,
  EMPTY_MESSAGE,
  millisecondsOf,
  recordMessage,
  timeoutMsOf,
} from './control-contract.js';
import type { WaitOutcome } from './changes.js';
import { ControlledEngine, type ListenOptions } from './controlled-engine.js';

export interface ControlOptions {
  readonly host: string;
  /** The control service's port, or 0 for any free port. */
  readonly controlPort: number;
  readonly gatewayPort: number;
}

export interface ControlServer {
  readonly controlAddress: ListenOptions;
  readonly gatewayAddress: ListenOptions;
  close(): Promise<void>;
}

/** Starts the control server, and resolves when both ports are listening. The engine exists, but waits for StartEngine. */
export async function startControlServer(options: ControlOptions): Promise<ControlServer> {
  const { host, controlPort, gatewayPort } = options;
  const engine = await ControlledEngine.open({ host, port: gatewayPort });
  const transport = await startHttp2Transport(
    {
      host,
      port: controlPort,
      tls: undefined,
      logger: SILENT,
      runtime: SYSTEM_RUNTIME,
      maxMessageSizeBytes: MAX_CONTROL_REQUEST_BYTES,
      connections: DEFAULT_CONNECTION_SETTINGS,
    },
    controlMethods(engine),
  ).catch(async (error: unknown) => {
    await engine.close();
    throw error;
  });
  return {
    controlAddress: transport.address,
    gatewayAddress: engine.gatewayAddress,
    close: async () => {
      await engine.close();
      await transport.close(0);
    },
  };
}

function controlMethods(engine: ControlledEngine): readonly MethodHandler[] {
  // Control calls run one at a time, except for the waits and GetRecords, which must not block the others (spec 05 §A4).
  let last: Promise<unknown> = Promise.resolve();
  const inTurn = (step: () => void | Promise<void>): Promise<Uint8Array> => {
    const done = last.then(step);
    last = done.catch(() => undefined);
    return done.then(() => EMPTY_MESSAGE);
  };
  const unary = (name: string, handle: (request: Uint8Array) => Promise<Uint8Array>): MethodHandler => ({
    kind: 'unary',
    path: `/${CONTROL_SERVICE}/${name}`,
    handle,
  });
  return [
    unary('StartEngine', () => inTurn(() => engine.start())),
    unary('StopEngine', () => inTurn(() => engine.stop())),
    unary('ResetEngine', () => inTurn(() => engine.reset())),
    unary('IncreaseTime', (request) =>
      inTurn(() => {
        requireStarted(engine);
        engine.moveTime(millisecondsOf(request));
      }),
    ),
    unary('WaitForIdleState', async (request) => {
      requireStarted(engine);
      const timeoutMs = timeoutMsOf(request);
      return waited(await engine.idle(timeoutMs), `The engine was not idle within ${timeoutMs} ms`);
    }),
    unary('WaitForBusyState', async (request) => {
      requireStarted(engine);
      const timeoutMs = timeoutMsOf(request);
      return waited(await engine.busy(timeoutMs), `The engine has processed nothing within ${timeoutMs} ms`);
    }),
    {
      kind: 'server-streaming',
      path: `/${CONTROL_SERVICE}/GetRecords`,
      handle: (_, stream) => sendRecords(engine.recordTexts, stream),
    },
  ];
}

/** Streams the records that existed when the call began. If later records were included, a client's assertion might never end. */
function sendRecords(texts: readonly string[], stream: ResponseStream, first = 0, end = texts.length): void {
  for (let index = first; index < end && !stream.cancelled; index += 1) {
    if (stream.unreadBytes > MAX_UNREAD_RECORD_BYTES) {
      SYSTEM_RUNTIME.after(1, () => sendRecords(texts, stream, index, end));
      return;
    }
    stream.send(recordMessage(texts[index] ?? ''));
  }
  stream.end();
}

function requireStarted(engine: ControlledEngine): void {
  if (engine.isStarted) return;
  throw new GrpcError(StatusCode.FAILED_PRECONDITION, 'The engine is not started: call StartEngine first');
}

function waited(outcome: WaitOutcome, lateText: string): Uint8Array {
  if (outcome === 'reached') return EMPTY_MESSAGE;
  throw outcome === 'timed-out'
    ? new GrpcError(StatusCode.DEADLINE_EXCEEDED, lateText)
    : new GrpcError(StatusCode.CANCELLED, 'The engine was stopped meanwhile');
}
