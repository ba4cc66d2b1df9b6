/** What a server and the processes of its gateways tell each other, besides the packets of the bus. */
import type { GatewaySettings, SeenWorker, TlsKeys, TlsSettings } from '@grevy/gateway';
import type { ResourceHistory } from '@grevy/protocol';

/** From the most to the least talkative. */
export const LOG_LEVELS = ['trace', 'debug', 'info', 'warn', 'error'] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

/** What a gateway needs to know before it serves. */
export interface GatewayStart {
  /** Where clients find it. */
  readonly host: string;
  readonly port: number;
  readonly settings: Partial<GatewaySettings>;
  readonly tls?: TlsKeys | undefined;
  readonly tlsFiles?: TlsSettings | undefined;
}

/** A call of `ResourceHistory`: see `remote-resource-history.ts`. */
export interface HistoryRequest {
  readonly kind: 'history';
  readonly id: number;
  readonly method: keyof ResourceHistory;
  readonly parameters: Parameters<ResourceHistory[keyof ResourceHistory]>;
}

export interface HistoryResponse {
  readonly kind: 'history';
  readonly id: number;
  readonly result?: unknown;
  readonly errorMessage?: string;
}

export type ToGateway =
  | HistoryResponse
  | { readonly kind: 'start'; readonly start: GatewayStart }
  /** All ports of the server serve. */
  | { readonly kind: 'server-ready' }
  /** Comes with a connection, unless that has ended on the way. */
  | { readonly kind: 'connection' }
  /** What is below the level is not sent; undefined: nothing is. */
  | { readonly kind: 'log-level'; readonly level: LogLevel | undefined }
  /** Is answered with the same id. */
  | { readonly kind: 'metrics'; readonly id: number }
  /** Is answered by the end of the process. */
  | { readonly kind: 'close'; readonly graceMs: number };

export type FromGateway =
  | HistoryRequest
  | { readonly kind: 'serving' }
  /** The last one. */
  | { readonly kind: 'closed' }
  | { readonly kind: 'start-failed'; readonly message: string }
  | { readonly kind: 'connection-ended' }
  | {
      readonly kind: 'log';
      readonly level: LogLevel;
      readonly fields: object;
      readonly message: string;
    }
  | { readonly kind: 'metrics'; readonly id: number; readonly metrics: object[] }
  /** Who has asked for jobs since the last time. */
  | { readonly kind: 'workers'; readonly seen: readonly SeenWorker[] };

/** The pipe of the bus, as a file descriptor of the gateway's process. */
export const BUS_DESCRIPTOR = 4;
