/** What a server that sends notifications of user tasks or alerts is started with. */
import type { AlertSettings, ChannelSettings, MessageSettings, NotificationKind } from '@grevy/notifications';

/** Addresses that the settings give to a user or a group. A name may occur several times. */
export type ConfiguredAddresses = readonly { readonly name: string; readonly address: string }[];

export interface NotificationSettings extends MessageSettings {
  readonly events: readonly NotificationKind[];
  /** Undefined for none. */
  readonly alerts?: AlertSettings | undefined;
  /** At most one of each kind. */
  readonly channels: readonly ChannelSettings[];
  readonly userAddresses: ConfiguredAddresses;
  readonly groupAddresses: ConfiguredAddresses;
  /** The variables whose values no notification shows. */
  readonly maskedVariables: readonly string[];
}
