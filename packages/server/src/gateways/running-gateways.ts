/** What the gateways of a server are started with, and what they offer, however many they are. */
import type { GatewayHandle, GatewayOptions } from '@grevy/gateway';
import type { Bus, CommandTarget } from '@grevy/protocol';

export interface GatewaysOptions extends Pick<
  GatewayOptions,
  | 'host'
  | 'port'
  | 'settings'
  | 'tls'
  | 'tlsFiles'
  | 'logger'
  | 'observer'
  | 'resourceHistory'
  | 'searchUserTasks'
  | 'awaitStep'
> {
  readonly bus: Bus & CommandTarget;
}

export interface RunningGateways extends Omit<GatewayHandle, 'replaceTlsKeys'> {
  /** What gateways in other processes have counted. */
  metrics(): Promise<object[][]>;
  /** The logger may now let others of its lines pass. */
  logLevelsChanged(): void;
}
