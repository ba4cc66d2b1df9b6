/** The gRPC methods and the REST API of a server without its ports. The explorer calls them in memory (ADR 190). */
import type { Duplex } from 'node:stream';
import {
  type GatewayCore,
  type GatewayCoreOptions,
  gatewayMethods,
  type GuardedMethod,
  type Logger,
  openGateway,
} from '@grevy/gateway';
import { openRestApi, type RestApi, type RestServerSettings } from '@grevy/rest';
import {
  type Frontend,
  gatewayOptionsOf,
  type RestBackend,
  restOptionsOf,
  STOP_GRACE_MS,
  WorkerSurvey,
} from '@grevy/server/assembly';

export interface PortlessApis {
  readonly grpcMethods: readonly GuardedMethod[];
  /** Serves the REST API over a connection, in HTTP/1.1. */
  readonly accept: (connection: Duplex) => void;
}

export function portlessFrontend(
  options: Omit<GatewayCoreOptions, 'bus' | 'resourceHistory'>,
  restSettings: RestServerSettings,
  logger: Logger,
): Frontend<RestBackend, PortlessApis> {
  let gateway: GatewayCore | undefined;
  let rest: Pick<RestApi, 'close'> | undefined;
  return {
    async serve(backend) {
      const { services } = (gateway = openGateway({
        ...gatewayOptionsOf(backend, options.runtime),
        logger,
        ...options,
      }));
      const survey = new WorkerSurvey({ gateway: services, runtime: options.runtime ?? backend.clock });
      const api = (rest = await openRestApi(restOptionsOf(backend, restSettings, services, survey, logger)));
      return { grpcMethods: gatewayMethods(services), accept: (connection) => api.accept(connection) };
    },
    async stopServing() {
      await gateway?.close(STOP_GRACE_MS, async () => rest?.close(STOP_GRACE_MS));
    },
  };
}
