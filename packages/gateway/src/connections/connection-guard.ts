/**
 * Enforces the limits of connections at the HTTP/2 level: a timely handshake, no floods of pings or settings, and a maximum
 * number of connections. A client that violates a limit is disconnected with a reason (GOAWAY, RFC 9113 §6.8).
 */
import { ErrorCode } from '@grevy/http2';
import type { Server as NetServer } from 'node:net';
import type { ConnectionSettings } from '../connection-settings.js';
import type { CallConnection } from '../grpc/call-stream.js';
import type { Runtime } from '@grevy/protocol';
import { CANCELLED_CALLS_PER_SECOND, MAX_CANCELLED_CALLS, MAX_SETTINGS_FRAMES } from '../limits.js';
import type { Logger } from '../logger.js';
import { RefusalLog } from '../refusal-log.js';
import { PingStrikes } from './ping-strikes.js';
import { TrustedProxies } from './trusted-proxies.js';

/** Receives the HTTP/2 events of one connection. */
export interface ConnectionMonitor {
  /** The client has acknowledged the settings of the gateway. */
  agreed(): void;
  pinged(): void;
  settingsCame(): void;
  /** Reports that the client has cancelled an open call. Unused with `node:http2`, which counts cancellations itself. */
  callCancelled(): void;
  closed(): void;
}

export class ConnectionGuard {
  readonly #sentAway: RefusalLog;
  readonly #tooMany: RefusalLog;
  readonly #proxies: TrustedProxies;

  constructor(
    private readonly settings: ConnectionSettings,
    logger: Logger,
    private readonly runtime: Runtime,
  ) {
    this.#proxies = TrustedProxies.of(settings);
    this.#sentAway = new RefusalLog(logger, 'A client was disconnected', runtime);
    this.#tooMany = new RefusalLog(logger, 'A connection was refused: there are too many', runtime);
  }

  /** Limits the number of connections of a server. */
  watch(server: NetServer): void {
    const { maxConnections } = this.settings;
    server.maxConnections = maxConnections;
    server.on('drop', (peer) => this.#tooMany.refused({ maxConnections, peer: peer?.remoteAddress }));
  }

  /** Starts guarding one connection, and returns the monitor to which the transport must report the connection's events. */
  watchOne(connection: CallConnection, bytesSent: () => number): ConnectionMonitor {
    const { settings, runtime } = this;
    const handshake = runtime.after(settings.handshakeTimeoutMs, () => {
      this.#disconnect(connection, ErrorCode.SETTINGS_TIMEOUT, 'settings_timeout');
    });
    // A proxy carries the calls of many clients over one connection, so closing it would punish all of them for the behaviour of
    // a few.
    const isShared = this.#proxies.has(connection.peer);
    const pings = new PingStrikes(settings.minKeepAliveIntervalMs);
    let settingsFrames = 0;
    let cancellationsLeft = MAX_CANCELLED_CALLS;
    let countedAtMs = runtime.monotonicMs();
    return {
      agreed: () => handshake.cancel(),
      closed: () => handshake.cancel(),
      pinged: () => {
        if (isShared || connection.isOver || !pings.ping(runtime.monotonicMs(), bytesSent())) return;
        this.#disconnect(connection, ErrorCode.ENHANCE_YOUR_CALM, 'too_many_pings');
      },
      callCancelled: () => {
        if (isShared) return;
        const nowMs = runtime.monotonicMs();
        const refilled = cancellationsLeft + ((nowMs - countedAtMs) / 1_000) * CANCELLED_CALLS_PER_SECOND;
        countedAtMs = nowMs;
        cancellationsLeft = Math.min(refilled, MAX_CANCELLED_CALLS) - 1;
        if (cancellationsLeft >= 0) return;
        this.#disconnect(connection, ErrorCode.ENHANCE_YOUR_CALM, 'too_many_cancelled_calls');
      },
      settingsCame: () => {
        settingsFrames += 1;
        if (settingsFrames !== MAX_SETTINGS_FRAMES + 1) return;
        this.#disconnect(connection, ErrorCode.ENHANCE_YOUR_CALM, 'too_many_settings');
      },
    };
  }

  #disconnect(connection: CallConnection, code: number, reason: string): void {
    if (connection.isOver) return;
    this.#sentAway.refused({ reason, peer: connection.peer });
    connection.leave(code, reason);
  }
}
