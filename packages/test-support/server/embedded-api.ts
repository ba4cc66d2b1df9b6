// The server in the process of the test: its real backend and frontend, in memory and without threads, on free ports.
import { createHash, randomUUID } from 'node:crypto';
import type { GatewayOptions, PasswordHashing } from '@grevy/gateway';
import type { Retention } from '@grevy/read-model';
import type { RestServerSettings } from '@grevy/rest';
import { pino } from 'pino';
import { Registry } from '@prometheus-io/client';
import { assemble } from '../../server/src/assembly/assemble.js';
import { BrokerBackend } from '../../server/src/assembly/broker-backend.js';
import { ListeningFrontend } from '../../server/src/assembly/listening-frontend.js';
import type { RunningServedBackend } from '../../server/src/assembly/served-backend.js';
import { WorkerSurvey } from '../../server/src/cluster/worker-survey.js';
import type { RunningGateways } from '../../server/src/gateways/running-gateways.js';
import { StepTimes } from '../../server/src/metrics/step-times.js';

interface FrontendOptions
  extends
    Pick<GatewayOptions, 'settings' | 'authenticate'>,
    Partial<Pick<RestServerSettings, 'port' | 'mayUseOtherPort' | 'maskedVariables' | 'isReadOnly'>> {
  readonly gatewayPort?: number;
  /** Off by default, because each hash takes a tenth of a second. */
  readonly usesScrypt?: boolean;
  /** Further settings of the API. */
  readonly rest?: Partial<RestServerSettings>;
  /** Parts of the backend that the frontend is given instead of the real ones. */
  readonly replace?: (backend: RunningServedBackend) => Partial<RunningServedBackend>;
}

interface Options extends FrontendOptions {
  /** Whether the server has a read model. */
  readonly isReadable?: boolean;
  /** Two by default, because what happens in one shows in the other a little later. */
  readonly partitionCount?: number;
  readonly isClockAdjustable?: boolean;
  readonly retention?: Retention;
}

export interface ServedApi {
  /** `host:port` of the REST API. */
  readonly restAddress: string;
  /** `host:port` of the gRPC gateway. */
  readonly gatewayAddress: string;
  readonly managementAddress: string;
  readonly gateway: RunningGateways;
  /** Deletes all data, which is faster than starting another server. */
  purge(): Promise<void>;
  stop(): Promise<void>;
}

export interface EmbeddedApi extends ServedApi {
  readonly readModel: RunningServedBackend['readModel'];
  /** A further frontend of the same broker, with nothing in its memory. It stops with this one. */
  startOtherGateway(options?: FrontendOptions): Promise<ServedApi>;
}

const logger = pino({ level: 'silent' });
const HOST = '127.0.0.1';

const saltedDigest = (password: string, salt: string) =>
  `$scrypt-mock$${salt}$${createHash('sha256')
    .update(salt + password)
    .digest('hex')}`;

const MOCK_HASHING: PasswordHashing = {
  hash: async (password) => saltedDigest(password, randomUUID()),
  verify: async (password, hash = '') => hash === saltedDigest(password, hash.split('$')[2]),
};

function serverOptions(options: Options) {
  const { isReadable = true, partitionCount = 2, isClockAdjustable = false, gatewayPort = 0 } = options;
  const { port = 0, mayUseOtherPort = false, maskedVariables = [], isReadOnly = false } = options;
  const { authenticate } = options;
  const settings = { hiddenNames: maskedVariables, ...options.settings };
  const hasSignIn = authenticate !== undefined;
  return {
    ...{ host: HOST, port: gatewayPort, managementPort: 0, logger },
    ...{ dataDirectory: undefined, recordsFile: undefined, partitionCount },
    broker: { maxThreads: 0, isClockAdjustable, partitions: { engine: { allowsPurge: true } } },
    readModel: isReadable ? { ...(options.retention && { retention: options.retention }) } : undefined,
    gateway: { settings, authenticate, passwords: options.usesScrypt ? undefined : MOCK_HASHING },
    rest: {
      host: HOST,
      port,
      mayUseOtherPort,
      hostNames: [],
      hasSignIn,
      isReadOnly,
      maskedVariables,
      ...options.rest,
    },
  };
}

/** @param lifecycle how this frontend starts and closes its backend */
async function serve(
  backend: BrokerBackend,
  lifecycle: Pick<BrokerBackend, 'start' | 'close'>,
  options: FrontendOptions,
): Promise<ServedApi> {
  let gateway: RunningGateways;
  const start = async () => {
    const running = await lifecycle.start();
    const observeGateways = (gateways: RunningGateways) => running.observeGateways((gateway = gateways));
    return { ...running, observeGateways, ...options.replace?.(running) };
  };
  const frontend = new ListeningFrontend(serverOptions(options), backend, new StepTimes(logger));
  const server = await assemble({ start, close: () => lifecycle.close() }, frontend);
  return {
    restAddress: `${HOST}:${server.restAddress.port}`,
    gatewayAddress: `${HOST}:${server.gatewayAddress.port}`,
    managementAddress: `${HOST}:${server.managementAddress.port}`,
    gateway,
    async purge() {
      const response = await fetch(`http://${HOST}:${server.managementAddress.port}/actuator/cluster/purge`, {
        method: 'POST',
      });
      if (!response.ok) throw new Error(`The purge failed: ${await response.text()}`);
    },
    stop: server.stop,
  };
}

export async function startEmbeddedApi(options: Options = {}): Promise<EmbeddedApi> {
  const backend = new BrokerBackend(serverOptions(options), new StepTimes(logger));
  let running: RunningServedBackend;
  const own = { start: async () => (running = await backend.start()), close: () => backend.close() };
  const observeGateways = ({ services }: RunningGateways) =>
    new WorkerSurvey({ gateway: services, runtime: running.clock });
  const borrowed = {
    start: async () => ({ ...running, registry: new Registry(), observeGateways }),
    close: async () => {},
  };
  const apis = [await serve(backend, own, options)];
  return {
    ...apis[0],
    readModel: running.readModel,
    async startOtherGateway(changed = {}) {
      apis.unshift(await serve(backend, borrowed, { ...options, port: 0, gatewayPort: 0, ...changed }));
      return apis[0];
    },
    async stop() {
      for (const api of apis) await api.stop();
    },
  };
}
