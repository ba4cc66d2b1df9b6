/** The table of all settings: everything that a file, the environment or a flag may say, each described once. */
import type { Setting } from '../values/setting.js';
import type { TreeSetting } from '../values/setting-tree.js';
import { CLUSTER_SETTINGS, NATS_SETTINGS } from './cluster-settings.js';
import { BACKUP_SETTINGS, DATA_SETTINGS } from './data-settings.js';
import { DOCUMENT_SETTINGS } from './document-settings.js';
import { GATEWAY_SETTINGS } from './gateway-settings.js';
import { IDENTITY_SETTINGS } from './identity-settings.js';
import { NETWORK_SETTINGS } from './network-settings.js';
import { NOTIFICATION_SETTINGS } from './notification-settings.js';
import { POSTGRESQL_SETTINGS } from './postgresql-settings.js';
import { BACK_PRESSURE_SETTINGS, ENGINE_SETTINGS, PROCESSING_SETTINGS } from './processing-settings.js';
import { REST_SETTINGS } from './rest-settings.js';
import { READ_MODEL_SETTINGS } from './read-model-settings.js';
import { SECRET_SETTINGS } from './secret-settings.js';
import { SECURITY_SETTINGS } from './security-settings.js';
import { SERVER_SETTINGS } from './server-settings.js';

export const SETTINGS = {
  ...NETWORK_SETTINGS,
  ...DATA_SETTINGS,
  ...BACKUP_SETTINGS,
  ...CLUSTER_SETTINGS,
  ...NATS_SETTINGS,
  ...PROCESSING_SETTINGS,
  ...BACK_PRESSURE_SETTINGS,
  ...ENGINE_SETTINGS,
  ...GATEWAY_SETTINGS,
  ...SECURITY_SETTINGS,
  ...IDENTITY_SETTINGS,
  ...SECRET_SETTINGS,
  ...REST_SETTINGS,
  ...READ_MODEL_SETTINGS,
  ...POSTGRESQL_SETTINGS,
  ...DOCUMENT_SETTINGS,
  ...NOTIFICATION_SETTINGS,
  ...SERVER_SETTINGS,
};

/** The prefix of a standalone gateway's settings, which is an alias for the prefix of the broker's embedded gateway. */
export const GATEWAY_ALIAS = { prefix: 'zeebe.gateway.', means: 'zeebe.broker.gateway.' } as const;

/** The prefixes of Zeebe's frameworks. Unknown names below them are not mistakes, but have no meaning in Grevy. */
export const FOREIGN_PREFIXES: readonly string[] = ['spring.', 'camunda.', 'management.', 'server.'];

export type AnySetting = Setting<unknown> | TreeSetting;

/** Every setting with its path, in the order of the table. */
export const SETTING_ENTRIES: readonly (readonly [string, AnySetting])[] =
  Object.entries<AnySetting>(SETTINGS);

export function isTreeSetting(setting: AnySetting): setting is TreeSetting {
  return setting.type === 'map';
}
