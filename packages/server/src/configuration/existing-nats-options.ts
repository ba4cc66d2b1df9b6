/** The settings of an external NATS (ADR 36). */
import type { ExistingNats, MemberSettings, NatsLogin } from '@grevy/cluster';
import { ConfigurationError, sectionsOf, SETTINGS, type Configuration } from '@grevy/configuration';

/**
 * Returns the settings of the external NATS, or nothing without `grevy.nats.url`.
 * @throws ConfigurationError if the settings contradict each other, or one is missing
 */
export function existingNatsOptions(configuration: Configuration): Pick<MemberSettings, 'existingNats'> {
  const { existingNats } = sectionsOf(configuration);
  const { urls } = existingNats;
  if (urls.length === 0) return {};
  const isGateway = configuration.value(SETTINGS['zeebe.standalone.gateway']);
  const contactPoints = isGateway
    ? SETTINGS['zeebe.broker.gateway.cluster.initialContactPoints']
    : SETTINGS['zeebe.broker.cluster.initialContactPoints'];
  if (configuration.value(contactPoints).length > 0)
    refuse('Set either grevy.nats.url or initialContactPoints.');
  if (urls.some((url) => url.includes('@'))) {
    refuse('grevy.nats.url takes no user or password: set grevy.nats.user and grevy.nats.password.');
  }
  return {
    existingNats: {
      ...existingNats,
      login: loginOf(configuration),
      // A gateway writes nothing to the NATS streams, so it skips the check that NATS syncs them to disk.
      syncs: isGateway ? { kind: 'promised' } : syncsOf(configuration),
    },
  };
}

function loginOf(configuration: Configuration): NatsLogin {
  const user = configuration.value(SETTINGS['grevy.nats.user']);
  const password = configuration.value(SETTINGS['grevy.nats.password']) ?? '';
  const file = configuration.value(SETTINGS['grevy.nats.credentialsFile']);
  if (file === undefined) return user === undefined ? { kind: 'none' } : { kind: 'password', user, password };
  if (user !== undefined) refuse('Set either grevy.nats.user or grevy.nats.credentialsFile.');
  return { kind: 'credentials', file };
}

function syncsOf(configuration: Configuration): ExistingNats['syncs'] {
  const user = configuration.value(SETTINGS['grevy.nats.systemUser']);
  const password = configuration.value(SETTINGS['grevy.nats.systemPassword']) ?? '';
  if (user !== undefined) return { kind: 'asked', login: { kind: 'password', user, password } };
  if (configuration.value(SETTINGS['grevy.nats.synced'])) return { kind: 'promised' };
  return refuse(
    'Cannot check whether NATS syncs writes to disk before it acknowledges them. Set GREVY_NATS_SYSTEMUSER, or GREVY_NATS_SYNCED=true if you have verified it yourself.',
  );
}

function refuse(problem: string): never {
  throw new ConfigurationError([problem]);
}
