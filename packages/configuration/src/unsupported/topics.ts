/** The topics in which ignoring a setting is unsafe, and which names belong to them. */
import { distance } from 'fastest-levenshtein';
import { MAX_MISSPELLING_EDITS } from '../limits.js';
import { isTreeSetting, SETTING_ENTRIES } from '../settings/settings.js';
import { UNIFIED_NAMES } from '../settings/unified-names.js';
import { flatName, startsWithAny } from '../sources/spelling.js';

export type Topic = 'security' | 'the cluster configuration' | 'where data is stored' | 'notifications';

type NamesByTopic = readonly (readonly [Topic, readonly string[]])[];

const BROKER = 'zeebe.broker';
const GATEWAY = 'zeebe.broker.gateway';

/** Supported settings. The addresses to listen on decide who can reach a port, so they are about security. */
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

/** Sections in which every name that is not supported belongs to the topic. */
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

/** Words that make a name one about security, also when it is misplaced or they are misspelled. */
const SECURITY_WORDS = ['security', 'authentication', 'authorizations', 'multitenancy', 'interceptors'];
/** Clients use these short words too, so they count only below the prefixes of a server. */
const SHORT_SECURITY_WORDS = ['ssl', 'tls', 'auth', 'oidc', 'oauth'];
const SERVER_PREFIXES = [BROKER, 'grevy', 'server', 'management.server', 'camunda.api'];
/** The first names under which those words count; the last ones are what a lost indentation leaves. */
const ROOTS = ['zeebe', 'camunda', 'grevy', 'server', 'management', 'broker', 'gateway', ...SECURITY_WORDS];

/** Any name may follow a tree, so only its beginning is compared. Short trees would resemble everything that way. */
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

/** The topic of a name that is no supported setting; undefined if it is safe to ignore. */
export function topicOfUnknown(path: readonly string[]): Topic | undefined {
  const flat = flatName(path);
  const meant = misspelledSetting(flat);
  if (meant !== undefined) return topicOfSetting(meant);
  return hasSecurityWord(path) ? 'security' : topicIn(SECTIONS, flat);
}

/** The supported setting from which a flat name differs by a typo at most. */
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
  // A variable may have an underscore within a word, as in MULTI_TENANCY.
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
