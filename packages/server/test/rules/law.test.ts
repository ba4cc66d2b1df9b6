// The law of the rules: once the brokers have had a rule, whatever one node's settings omit or misspell, no caller sees or may do
// more, no data is deleted sooner, and the engine follows the same rules.
import assert from 'node:assert/strict';
import { ConfigurationError } from '@grevy/configuration';
import { seededRandom } from '@grevy/runtime';
import { expect, test } from 'vitest';
import { RULES_SYNC } from '../../src/limits.js';
import { Installation, type Settings } from './installation.js';
import { METHOD, METHODS, OF_NODE, protectedSettings, RULES } from './protected-settings.js';

const ROUNDS = 12;
const SEEDS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 1);
const FIRST_SEED = process.env['GREVY_SEED'] === 'random' ? Date.now() % 1_000_000 : 1;
const SECRETS = RULES.filter(([, { scope }]) => scope.ofNode === 'secret').map(([path]) => path);

/** All that decides what callers may read and do, what is deleted, and how the engine works. */
function behaviourOf({ gateway, rest, broker, readModel, postgresql, documents, erasureDeadlineMs }) {
  const all = {
    gateway,
    rest,
    engine: broker.partitions.engine,
    readModel,
    postgresql,
    documents,
    erasureDeadlineMs,
  };
  return JSON.parse(JSON.stringify(all));
}

/** The rules whose default protects more than their value here, so that one broker would restore it at once. */
const STRICT_BY_DEFAULT = RULES.filter(
  ([, { scope, defaultText }]) =>
    defaultText === { on: 'true', off: 'false', longer: 'unlimited' }[scope.stricter],
).map(([path]) => path);

const without = (settings: Settings, paths: readonly string[]) =>
  Object.fromEntries(Object.entries(settings).filter(([path]) => !paths.includes(path)));

/** Leaves out or misspells some settings or all, or states their defaults, which one broker of several cannot do alone. */
function damaged(settings: Settings, random: () => number, mayStateDefaults: boolean): Settings {
  const share = [0.05, 0.3, 1][Math.floor(random() * 3)];
  const paths = Object.keys(settings).filter(
    (path) => random() < share && !(SECRETS.includes(path) && random() < 0.8),
  );
  const misspelled = paths.filter((path) => path.startsWith('grevy.readModel') && random() < 0.5);
  const defaults = paths.filter(
    (path) =>
      mayStateDefaults && random() < 0.3 && !path.endsWith('OfProcess') && !STRICT_BY_DEFAULT.includes(path),
  );
  return {
    ...without(settings, paths),
    ...Object.fromEntries(misspelled.map((path) => [path.replace('retention', 'retension'), settings[path]])),
    'grevy.rules.useDefaults': defaults.filter((path) => path !== METHOD && !path.endsWith('.mode')),
  };
}

const cases = METHODS.flatMap((method) =>
  [1, 3].flatMap((size) =>
    Array.from({ length: SEEDS }, (_, index) => [method, size, FIRST_SEED + index] as const),
  ),
);

test.each(cases)(
  'with %s and %i brokers, every node behaves as the intact one or serves nobody (seed %i)',
  async (method, size, seed) => {
    const random = seededRandom(seed * 10 + size + METHODS.indexOf(method) * 1_000_003);
    const installation = new Installation(size);
    const settings = protectedSettings(method, installation.directory);
    const names = [...installation.brokerIds, 'gateway' as const];
    const ownSettings = new Map(names.map((name) => [name, settings]));
    for (const name of names) await installation.start(name, { ...OF_NODE, ...settings });
    const { id } = installation.stored;
    const intact = new Map<string, unknown>();
    let compared = 0;

    for (let round = 0; round < ROUNDS; round += 1) {
      installation.isLed = random() < 0.8;
      for (const name of names.filter(() => random() < 0.5)) {
        // Broker 0 never states a default, so the brokers never agree on one.
        const own = damaged(settings, random, name !== 0);
        ownSettings.set(name, own);
        // Some omissions contradict the rest of the file, and such a node does not start.
        await installation
          .start(name, { ...OF_NODE, ...own })
          .catch((error) => assert(error instanceof ConfigurationError, error));
      }
      await installation.pass(RULES_SYNC.leaderWaitMs);

      for (const [name, { rules }] of installation.nodes) {
        const place = `${name} in round ${round}`;
        if (!rules.isKnown) {
          assert(!installation.isLed, `${place} does not get the rules: ${rules.obstacle}`);
          assert(rules.refusalOfClients && rules.retention.current() === undefined, place);
          continue;
        }
        const omitted = SECRETS.filter((path) => path in settings && !(path in ownSettings.get(name)));
        const lacksKey = omitted.some((path) => path.includes('.aws.'));
        const missing = SECRETS.filter(
          (path) => omitted.includes(path) || (lacksKey && path.includes('.aws.')),
        );
        for (const path of missing)
          assert(rules.obstacle?.includes(path), `${place} is ready without ${path}`);
        assert.equal(rules.obstacle === undefined, missing.length === 0, place);
        assert.equal(
          rules.refusalOfOperators !== undefined,
          missing.includes('grevy.management.token'),
          place,
        );
        const expected = intact.getOrInsertComputed(missing.join(), () =>
          behaviourOf(installation.load({ ...OF_NODE, ...without(settings, missing) }).server),
        );
        assert.deepEqual(behaviourOf(rules.options), expected, place);
        compared += 1;
      }
      assert.equal(installation.stored.id, id, 'The stored rules have changed');
    }
    expect(compared).toBeGreaterThan(0);
  },
);

test('every rule reaches the options that a node takes from the rules, and no secret is stored', async () => {
  const idle = new Set(RULES.map(([path]) => path).filter((path) => !SECRETS.includes(path)));
  for (const method of METHODS) {
    const installation = new Installation(1);
    const settings = protectedSettings(method, installation.directory);
    const secrets = Object.fromEntries(
      SECRETS.filter((path) => path in settings).map((path) => [path, 'the-secret-of-this-node']),
    );
    await installation.start(0, { ...settings, ...secrets });
    expect(JSON.stringify(installation.stored)).not.toContain('the-secret');
    const behaviour = (each: Settings) =>
      JSON.stringify(behaviourOf(installation.load({ ...OF_NODE, ...each }).server));
    const intact = behaviour(settings);
    for (const path of Object.keys(settings).filter((each) => idle.has(each))) {
      // These have an effect only without others: the three names of the tenant checks, and the addresses of a provider.
      const rivals = Object.keys(settings).filter(
        (other) =>
          other !== path &&
          /multiTenancy\.(checksE|e)nabled/.test(path) &&
          /multiTenancy\.(checksE|e)nabled/.test(other),
      );
      const base = without(
        settings,
        /(authorization|token|endSessionEndpoint)Uri$/.test(path)
          ? ['camunda.security.authentication.oidc.issuerUri']
          : rivals,
      );
      try {
        if (
          behaviour(without(base, [path])) !==
          (rivals.length > 0 || path.endsWith('Uri') ? behaviour(base) : intact)
        )
          idle.delete(path);
      } catch (error) {
        assert(error instanceof ConfigurationError, error);
        idle.delete(path);
      }
    }
  }
  expect([...idle]).toEqual([]);
});
