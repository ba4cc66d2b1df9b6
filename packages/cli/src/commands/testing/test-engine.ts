/** `grevy test-engine`: an engine for tests in other languages, for zeebe-process-test or for Camunda Process Test. */
import { CommandFailure, reportOf, UsageFailure } from '../../terminal/failure.js';
import { stopSignal } from '../../terminal/stop-signals.js';

interface TestEngineOptions {
  readonly host: string;
  readonly port: string;
  readonly controlPort?: string;
  readonly camundaProcessTest?: boolean;
  readonly restPort?: string;
  readonly managementPort?: string;
}

/** The line on standard output for which zeebe-process-test waits (spec 05 §B1). */
const START_LINE = 'ZeebeProcessTestEngine container has started';

/**
 * Runs `grevy test-engine`.
 * @throws CommandFailure when a port is taken
 */
export function testEngine(options: TestEngineOptions): Promise<void> {
  const { camundaProcessTest = false, restPort, managementPort } = options;
  const isServer = camundaProcessTest || restPort !== undefined || managementPort !== undefined;
  return isServer ? serveCamundaProcessTest(options) : serveZeebeProcessTest(options);
}

/** Starts a whole server, because Camunda Process Test makes its assertions with the searches of the REST API (ADR 154). */
async function serveCamundaProcessTest(options: TestEngineOptions): Promise<void> {
  // The REST port is always set explicitly, because the server might otherwise pick the next free port, where the test library
  // would not find it.
  const { host, port, controlPort, restPort = '8080', managementPort = '9600' } = options;
  if (controlPort !== undefined) {
    throw new UsageFailure(
      '--control-port is for zeebe-process-test, so it cannot be used with --camunda-process-test, --rest-port or --management-port',
    );
  }
  const { start } = await import('../server/start.js');
  await start({ host, port, restPort, managementPort, ephemeral: true, controlledClock: true });
}

async function serveZeebeProcessTest(options: TestEngineOptions): Promise<void> {
  const { startControlServer } = await import('@grevy/testing/control');
  const ports = {
    gatewayPort: portOf(options.port, '--port'),
    controlPort: portOf(options.controlPort ?? '26501', '--control-port'),
  };
  const signal = stopSignal(() => undefined);
  const server = await startControlServer({ host: options.host, ...ports }).catch((error: unknown) => {
    throw new CommandFailure(
      `${reportOf(error).message}\nIs another engine running? Choose other ports with --port and --control-port; 0 picks a free port.`,
      { cause: error },
    );
  });
  const { gatewayAddress: gateway, controlAddress: control } = server;
  process.stdout.write(
    `Gateway: ${gateway.host}:${gateway.port}, control service: ${control.host}:${control.port}\n`,
  );
  process.stdout.write(`${START_LINE}\n`);
  await signal;
  await server.close();
}

function portOf(text: string, flag: string): number {
  const port = Number(text);
  if (/^\d{1,5}$/.test(text) && port <= 65_535) return port;
  throw new UsageFailure(`${flag} needs a port from 0 to 65535, but was "${text}"`);
}
