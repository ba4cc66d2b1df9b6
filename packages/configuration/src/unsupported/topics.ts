/** Groups settings into the topics, such as security, in which it would be unsafe to ignore an unsupported setting. */
import { distance } from 'fastest-levenshtein';
import { MAX_MISSPELLING_EDITS } from '../limits.js';
import { isTreeSetting, SETTING_ENTRIES } from '../settings/settings.js';
import { UNIFIED_NAMES } from '../settings/unified-names.js';
import { flatName, startsWithAny } from '../sources/spelling.js';

export type Topic = 'security' | 'the cluster configuration' | 'where data is stored' | 'notifications';

type NamesByTopic = readonly (readonly [Topic, readonly string[]])[];

const BROKER = 'zeebe.broker';
const GATEWAY = 'zeebe.broker.gateway';

/** The supported settings of each topic. Listen addresses count as security, because they decide who can reach a port. */
const SUPPORTED: NamesByTopic = [
  [
    'security',
    [
      ...['security', 'cluster.security', 'multiTenancy', 'interceptors'].map((name) => `${GATEWAY}.${name}`),
      ...['security', 'host', 'internalApi.host'].map((name) => `${BROKER}.network.${name}`),
      ...['roles', 'maskedVariables', 'readOnly', 'host'].map((name) => `grevy.rest.${name}`),
      ...['user', 'password', 'credentialsFile', 'caFile'].map((name) => `grevy.nats.${name}`),
      `${GATEWAY}.network.host`,
      'server.ssl',
      'server.address',
      'management.server.address',
      'management.endpoints.web.exposure',
      'camunda.security',
      'grevy.security.readyRoles',
      'camunda.secrets.stores',
      'grevy.secrets',
      'grevy.monitor.signIn',
      'grevy.cluster',
    ],
  ],
  [
    'the cluster configuration',
    [
      ...['nodeId', 'partitionsCount', 'replicationFactor', 'clusterSize'].map(
        (name) => `${BROKER}.cluster.${name}`,
      ),
      ...['clusterName', 'initialContactPoints', 'contactPoint'].flatMap((name) => [
        `${BROKER}.cluster.${name}`,
        `${GATEWAY}.cluster.${name}`,
      ]),
      ...['internalApi', 'advertisedHost', 'portOffset'].map((name) => `${BROKER}.network.${name}`),
      'zeebe.standalone.gateway',
    ],
  ],
  [
    'where data is stored',
    [
      ...['data.directory', 'data.backup', 'exporters'].map((name) => `${BROKER}.${name}`),
      ...['data.ephemeral', 'records.file', 'nats.url', 'nats.replicas'].map((name) => `grevy.${name}`),
      'document.defaultStoreId',
      'grevy.postgresql',
    ],
  ],
  ['notifications', ['grevy.notifications']],
];

/** The configuration sections of each topic. An unsupported setting within such a section belongs to that topic by default. */
const SECTIONS: NamesByTopic = [
  [
    'security',
    [
      ...['camunda.security', 'camunda.api.grpc.ssl', 'camunda.api.grpc.interceptors'],
      ...['camunda.api.rest.filters', `${GATEWAY}.filters`, 'spring.security', 'spring.ssl', 'server.ssl'],
      ...['management.endpoints.access', 'grevy.rest.roles', 'grevy.rest.mask', 'grevy.monitor.signIn'],
      ...['camunda.secrets.stores', 'grevy.secrets'],
    ],
  ],
  [
    'the cluster configuration',
    [
      'camunda.cluster',
      'camunda.hub.ping.enabled',
      `${BROKER}.cluster`,
      `${GATEWAY}.cluster`,
      `${BROKER}.experimental.partitioning`,
      'grevy.cluster',
      'grevy.nats',
    ],
  ],
  [
    'where data is stored',
    ['camunda.physical-tenants', 'camunda.data', `${BROKER}.data`, 'grevy.data', 'grevy.postgres'],
  ],
  ['notifications', ['grevy.notifications']],
];

/** The words that mark a name as a security setting, even if the name is misplaced or the word is misspelled. */
const SECURITY_WORDS = ['security', 'authentication', 'authorizations', 'multitenancy', 'interceptors'];
/**
 * Short words that identify a security setting. They count only in names that begin with one of `SERVER_PREFIXES`, because the
 * names of client settings contain these words too.
 */
const SHORT_SECURITY_WORDS = ['ssl', 'tls', 'auth', 'oidc', 'oauth'];
const SERVER_PREFIXES = [BROKER, 'grevy', 'server', 'management.server', 'camunda.api'];
/**
 * A setting name is searched for `SECURITY_WORDS` only if it begins with one of these segments. The security words themselves are
 * included, because wrong indentation in YAML can move a section such as `security` to the top level.
 */
const ROOTS = ['zeebe', 'camunda', 'grevy', 'server', 'management', 'broker', 'gateway', ...SECURITY_WORDS];

/**
 * The known setting names, with which an unknown name is compared to detect typos. `isPrefix` marks a setting with freely named
 * children, which is compared only with the beginning of the unknown name. Prefixes give many false matches, so they are used
 * only for critical topics such as security.
 */
const KNOWN_NAMES = [
  ...SETTING_ENTRIES.map(([path, setting]) => ({ name: path, path, setting })),
  ...UNIFIED_NAMES,
].map(({ name, path, setting }) => ({
  path: name,
  known: flatName(name),
  isPrefix: isTreeSetting(setting) && topicOfSetting(path) !== undefined,
}));

export function topicOfSetting(path: string): Topic | undefined {
  return topicIn(SUPPORTED, flatName(UNIFIED_NAMES.find(({ name }) => name === path)?.path ?? path));
}

/** Returns the topic of an unsupported name, or undefined if the name is safe to ignore. */
export function topicOfUnknown(path: readonly string[]): Topic | undefined {
  const flat = flatName(path);
  const meant = misspelledSetting(flat);
  if (meant !== undefined) return topicOfSetting(meant);
  return hasSecurityWord(path) ? 'security' : topicIn(SECTIONS, flat);
}

/** Returns the supported setting whose name equals the given name, or differs from it only by a typo. */
export function misspelledSetting(flat: string): string | undefined {
  const candidates = KNOWN_NAMES.map(({ path, known, isPrefix }) => ({
    path,
    edits: distance(isPrefix ? flat.slice(0, known.length) : flat, known),
  }));
  const nearest = candidates.reduce((best, each) => (each.edits < best.edits ? each : best));
  return nearest.edits <= MAX_MISSPELLING_EDITS ? nearest.path : undefined;
}

function hasSecurityWord(path: readonly string[]): boolean {
  const parts = path.flatMap((name) => name.split('_')).map((name) => flatName(name));
  const isLike = (words: readonly string[]) => (part: string) =>
    words.some((word) => distance(part, word) <= MAX_MISSPELLING_EDITS);
  if (!isLike(ROOTS)(parts[0] ?? '')) return false;
  // Pairs of adjacent parts are checked too, because a variable may have an underscore within a word, as in MULTI_TENANCY.
  const pairs = parts.map((part, index) => part + (parts[index + 1] ?? ''));
  return (
    [...parts, ...pairs].some(isLike(SECURITY_WORDS)) ||
    (startsWithAny(flatName(path), SERVER_PREFIXES) &&
      parts.some((part) => SHORT_SECURITY_WORDS.includes(part)))
  );
}

function topicIn(table: NamesByTopic, flat: string): Topic | undefined {
  return table.find(([, names]) => startsWithAny(flat, names))?.[0];
}
