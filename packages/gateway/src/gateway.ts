/** Starts and stops a gateway that serves gRPC. */
import { gatewayMethods } from './gateway-service.js';
import { type GatewayCore, type GatewayCoreOptions, openGateway } from './gateway-core.js';
import { GATEWAY_SERVICE } from './grpc/contract.js';
import type { AcceptedConnections } from './grpc/accepting.js';
import { startHttp2Transport } from './grpc/lazy-http2-transport.js';
import { startOwnTransport } from './grpc/own-transport.js';
import { HealthService } from './grpc/health-service.js';
import { observedMethod } from './grpc/observed-method.js';
import type { TlsKeys, TlsSettings } from './tls.js';
import { followTlsFiles } from './tls-reload.js';

export interface GatewayOptions extends GatewayCoreOptions {
  readonly host: string;
  /** 0 for any free port. */
  readonly port: number;
  /** Connections that somebody else accepts at this address. Without it, the gateway listens there itself. */
  readonly accepted?: AcceptedConnections | undefined;
  /** Encrypted connections only, with these keys. */
  readonly tls?: TlsKeys;
  /** The files that `tls` was read from: they are followed, so that renewed certificates need no restart. */
  readonly tlsFiles?: TlsSettings;
  /** Whether the health service answers NOT_SERVING until `reportServing`, because the server has more ports to open. */
  readonly isPartOfServer?: boolean;
}

export interface GatewayHandle extends Pick<GatewayCore, 'services' | 'calls' | 'load'> {
  /** Where it listens, with the real port. */
  readonly address: { readonly host: string; readonly port: number };
  /** The whole server has started: the health service answers SERVING from now until `close`. */
  reportServing(): void;
  /** New connections get these keys, for certificates that are about to expire. The open ones keep theirs. */
  replaceTlsKeys(keys: TlsKeys): void;
  /** The keys that new connections get; undefined without TLS. */
  tlsKeys(): TlsKeys | undefined;
  /**
   * Takes no more calls (UNAVAILABLE), ends waiting polls and streams, waits up to `graceMs` for the other calls, and
   * frees the port.
   * @param othersClosed resolves when the calls of other protocols, which use `services`, have ended
   */
  close(graceMs: number, othersClosed?: Promise<void>): Promise<void>;
}

/**
 * Starts a gateway. It serves as soon as the promise resolves, whether brokers are known or not.
 * @throws RangeError for settings that cannot work, Error if the address cannot be bound.
 */
export async function startGateway(options: GatewayOptions): Promise<GatewayHandle> {
  const { host, port, accepted, tls, observer } = options;
  const gateway = openGateway(options);
  const { services } = gateway;
  const { logger, settings, runtime } = services;
  const health = new HealthService(GATEWAY_SERVICE);
  const methods = [
    ...gatewayMethods(services),
    ...health.methods.map((method) =>
      observer === undefined ? method : observedMethod(method, observer, runtime),
    ),
  ];
  const start = settings.connections.http2 === 'own' ? startOwnTransport : startHttp2Transport;
  const transport = await start(
    {
      host,
      port,
      accepted,
      tls,
      logger,
      runtime,
      maxMessageSizeBytes: settings.maxMessageSizeBytes,
      connections: settings.connections,
    },
    methods,
  ).catch(async (error: unknown) => {
    await gateway.close(0);
    throw error;
  });
  if (options.isPartOfServer !== true) health.serve();
  const { tlsFiles } = options;
  let servedKeys = tls;
  const replaceTlsKeys = (keys: TlsKeys): void => {
    transport.replaceTlsKeys(keys);
    servedKeys = keys;
  };
  const stopFollowing =
    tls === undefined || tlsFiles === undefined
      ? undefined
      : followTlsFiles(tlsFiles, tls, replaceTlsKeys, logger, runtime);

  let closed: Promise<void> | undefined;
  const close = (graceMs: number, othersClosed?: Promise<void>): Promise<void> => {
    stopFollowing?.();
    health.close();
    return gateway.close(graceMs, () => transport.close(graceMs).then(() => othersClosed));
  };
  return {
    address: transport.address,
    services,
    calls: gateway.calls,
    load: gateway.load,
    reportServing: () => health.serve(),
    replaceTlsKeys,
    tlsKeys: () => servedKeys,
    close: (graceMs, othersClosed) => (closed ??= close(graceMs, othersClosed)),
  };
}
