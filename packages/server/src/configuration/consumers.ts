/**
 * Declares the options type that each section of the settings is passed to. A setting whose field does not exist in that type
 * would have no effect, so it is a compile error.
 */
import type {
  BrokerOptions,
  CommonPartitionSettings,
  ExporterSpec,
  FlowControlSettings,
} from '@grevy/broker';
import type { ClusterSettings, ExistingNats } from '@grevy/cluster';
import type { Sections } from '@grevy/configuration';
import type { GatewaySettings, IdentitySettings, OidcSettings, TlsSettings } from '@grevy/gateway';
import type { RestServerSettings } from '@grevy/rest';
import type { S3Settings } from '../backup/s3-backup-store.js';
import type { LogSettings } from '../logging/log-settings.js';
import type { NotificationSettings } from '../notifications/notification-settings.js';
import type { ServerOptions } from '../server-options.js';
import type { ConfiguredCluster, StandaloneGatewaySettings } from './cluster-options.js';

interface Consumers {
  readonly server: ServerOptions;
  readonly broker: BrokerOptions;
  readonly partitions: CommonPartitionSettings;
  /** The flow control settings, with one section for each algorithm, of which the chosen one applies. */
  readonly flowControl: Pick<FlowControlSettings, 'windowed'> & {
    readonly [Each in FlowControlSettings as Each['algorithm']]: Each;
  };
  /** The settings that apply to each exporter. */
  readonly exporters: ExporterSpec;
  readonly cluster: ClusterSettings;
  readonly leadership: ConfiguredCluster;
  readonly existingNats: ExistingNats;
  readonly standaloneGateway: StandaloneGatewaySettings;
  readonly gateway: GatewaySettings;
  readonly identity: IdentitySettings;
  readonly oidc: OidcSettings;
  readonly tls: TlsSettings;
  readonly rest: RestServerSettings;
  readonly backupBucket: S3Settings;
  readonly notifications: NotificationSettings;
  readonly log: LogSettings;
}

type Value = string | number | boolean | undefined | readonly unknown[];

/** The dotted property paths that exist in the type `Given` but not in the type `Known`. */
type Strays<Given, Known> = {
  readonly [Name in keyof Given & string]: Name extends keyof Known
    ? Given[Name] extends Value
      ? never
      : `${Name}.${Strays<Given[Name], NonNullable<Known[Name]>>}`
    : Name;
}[keyof Given & string];

/**
 * Fails to compile if a setting has no matching field in the options type that it is passed to. The compiler's message names that
 * setting.
 */
export const FIELDS_WITHOUT_CONSUMER: Readonly<Record<Strays<Sections, Consumers>, never>> = {};
