/** The settings of a server that sends alerts or notifications of user tasks. */
import type { AlertSettings, ChannelSettings, MessageSettings, NotificationKind } from '@grevy/notifications';

/** The configured notification addresses of users or groups. A name may occur several times. */
export type ConfiguredAddresses = readonly { readonly name: string; readonly address: string }[];

export interface NotificationSettings extends MessageSettings {
  readonly events: readonly NotificationKind[];
  /** The settings of alerts, or undefined if none are sent. */
  readonly alerts?: AlertSettings | undefined;
  /** The channels, with at most one of each kind. */
  readonly channels: readonly ChannelSettings[];
  readonly userAddresses: ConfiguredAddresses;
  readonly groupAddresses: ConfiguredAddresses;
  /** The variables whose values no notification shows. */
  readonly maskedVariables: readonly string[];
}
