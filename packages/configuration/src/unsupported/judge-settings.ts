/**
 * Decides what to do with a given setting that has no effect, because Grevy does not support it, or does not read the place
 * where it was given.
 *
 * Invariants:
 *  1. Such a setting stops the start if it concerns security, the cluster configuration or where data is stored, unless the
 *     server already does what the setting asks for.
 *  2. No message quotes a setting's value, because any value may be a secret.
 */
import { authenticationModeOf, requiresCredentials } from '../authentication-mode.js';
import type { Configuration } from '../configuration.js';
import { locate } from '../known-paths.js';
import type { IgnoredSetting, UnknownSetting } from '../report/notices.js';
import { isTreeSetting, SETTINGS, type AnySetting } from '../settings/settings.js';
import { isOwnVariable } from '../sources/environment-variables.js';
import { itemsOf, nameOf, writtenName, type GivenSetting } from '../sources/given-setting.js';
import { flatName, startsWithAny } from '../sources/spelling.js';
import { ValueFailure } from '../values/raw-value.js';
import {
  ALTERNATIVES,
  AUTHENTICATION_MODE,
  EQUIVALENTS,
  HARMLESS,
  USE_TOKENS,
  type SettingPath,
} from './newer-names.js';
import { misspelledSetting, topicOfSetting, topicOfUnknown, type Topic } from './topics.js';

export type Verdict =
  | { readonly kind: 'stop'; readonly topic: Topic; readonly problem: string }
  | ({ readonly kind: 'ignored' } & IgnoredSetting)
  | ({ readonly kind: 'unknown' } & UnknownSetting)
  | { readonly kind: 'silent' };

const EQUIVALENT_BY_FLAT_NAME = new Map(
  Object.entries(EQUIVALENTS).map(([name, path]) => [flatName(name), path]),
);

const AUTHENTICATION = 'camunda.security.authentication';
/** The TLS sections. If one has `enabled: false`, its other settings are ignored. */
const TLS_SECTIONS = [
  'server.ssl',
  'management.server.ssl',
  'camunda.api.grpc.ssl',
  'camunda.security.transport-layer-security.cluster',
];
/** Profiles of Camunda that put a sign-in in front of its API or its pages: `identity-auth`, `auth-basic`. */
const SIGN_IN_PROFILE = /(^|-)auth($|-)/;
/** The settings that select documents and files. They have already been applied when the other settings are judged. */
const ABOUT_SOURCES = ['spring.profiles', 'spring.config'];
const OFF = /^(false|no|off|0|none|disabled)$/i;
const ON = /^(true|yes|on|1)$/i;
const ALL_ADDRESSES = ['0.0.0.0', '::'];

export class SettingsJudge {
  /** The final value of each name, whether or not it is supported. */
  readonly #values: ReadonlyMap<string, string>;

  /**
   * Creates the judge of unsupported settings.
   * @param given the settings of all sources; a later setting overrides an earlier one with the same name
   */
  constructor(
    private readonly configuration: Configuration,
    given: readonly GivenSetting[],
  ) {
    this.#values = new Map(given.map((setting) => [flatName(setting.path), valueOf(setting)]));
  }

  /** Judges a setting that Grevy does not have. */
  unsupported(setting: GivenSetting): Verdict {
    const flat = flatName(setting.path);
    if (startsWithAny(flat, ABOUT_SOURCES)) return { kind: 'silent' };
    const harmless = HARMLESS.find(([prefixes]) => startsWithAny(flat, prefixes));
    if (harmless !== undefined) return ignored(setting, harmless[1]);
    if (this.#isBelowDisabledTls(flat)) return ignored(setting, 'TLS is switched off there');
    // The items of a list may come one by one, each with its index.
    const equivalent = EQUIVALENT_BY_FLAT_NAME.get(flat.replace(/\d+$/, ''));
    if (equivalent !== undefined) return this.#withEquivalent(setting, equivalent);
    const topic = topicOfUnknown(setting.path);
    if (topic === undefined) return warningFor(setting);
    if (this.#asksForNothingMore(flat, valueOf(setting))) {
      return ignored(setting, `${AUTHENTICATION_MODE} and the other supported settings decide`);
    }
    return notSupported(setting, topic, adviceFor(setting));
  }

  /** Judges a setting from a source that Grevy does not read. */
  unread(setting: GivenSetting): Verdict {
    const located = locate(setting.path);
    if (located.kind !== 'setting') return this.unsupported(setting);
    const topic = located.setting.effect.kind === 'none' ? undefined : topicOfSetting(located.path);
    if (topic === undefined || this.#isMet(setting, located.path, located.setting)) {
      return ignored(setting, 'Grevy does not read the place where they are set');
    }
    const problem =
      `${nameOf(setting)} is about ${topic}, but Grevy does not read settings from there. ` +
      'Set it as an environment variable, or in a YAML file that --config or GREVY_CONFIG names.';
    return { kind: 'stop', topic, problem };
  }

  /** Returns the problem if an active profile requests a kind of server that this one is not, and otherwise undefined. */
  problemOfProfile(profile: string): string | undefined {
    // The profile `identity-auth` is ignored if an authentication mode is set. Camunda's compose files of 8.6 and 8.7 always have
    // that profile, and use the mode to say whether tokens are required.
    const hasMode = this.configuration.given(SETTINGS[AUTHENTICATION_MODE]) !== undefined;
    if (profile === 'identity-auth' && hasMode) return undefined;
    const name = `The profile ${profile} (spring.profiles.active)`;
    if (
      SIGN_IN_PROFILE.test(profile) &&
      authenticationModeOf(this.configuration) === 'none' &&
      !this.#isApiOpen
    ) {
      return `${name} enables authentication and needs ${AUTHENTICATION}.method. ${USE_TOKENS}`;
    }
    return undefined;
  }

  get #asksForTokens(): boolean {
    return this.configuration.value(SETTINGS[AUTHENTICATION_MODE]) === 'identity';
  }

  /** Whether the settings say that the API needs no credentials. */
  get #isApiOpen(): boolean {
    return ON.test(this.#valueOf(`${AUTHENTICATION}.unprotected-api`));
  }

  #withEquivalent(setting: GivenSetting, path: SettingPath): Verdict {
    const topic = topicOfSetting(path);
    // An issuer or an audience protects nothing unless tokens are required.
    const needsTokens = /\.identity\.|\.signIn\./.test(path) && !this.#asksForTokens;
    if (topic === undefined || (!needsTokens && this.#holds(setting, SETTINGS[path]))) {
      return ignored(setting, `${path} decides`);
    }
    return notSupported(setting, topic, `Use ${path} instead.${needsTokens ? ` ${USE_TOKENS}` : ''}`);
  }

  /**
   * Whether the server already does what a given setting requests. For `camunda.security.*`, comparing with the default value is
   * not enough: those defaults apply only once some security setting is configured.
   */
  #isMet(given: GivenSetting, path: string, setting: AnySetting): boolean {
    if (!path.startsWith('camunda.security.')) return this.#holds(given, setting);
    const applied = this.configuration.given(setting)?.raw;
    if (applied !== undefined && valueOf({ ...given, raw: applied }) === valueOf(given)) return true;
    return this.#asksForNothingMore(flatName(given.path), valueOf(given));
  }

  /**
   * Whether an unsupported setting is harmless, given its supported equivalent `setting`. That is so if both have the same value,
   * or if the unsupported one requests no protection, such as `false` or the address `0.0.0.0`.
   */
  #holds(given: GivenSetting, setting: AnySetting): boolean {
    if (isTreeSetting(setting)) return false;
    const actual = this.configuration.value(setting);
    if (Array.isArray(actual)) return itemsOf(given).every((item) => actual.includes(item));
    try {
      const wanted = setting.parse(valueOf(given));
      return wanted === actual || wanted === false || ALL_ADDRESSES.includes(String(wanted));
    } catch (error) {
      if (error instanceof ValueFailure) return false;
      throw error;
    }
  }

  #isBelowDisabledTls(flat: string): boolean {
    return TLS_SECTIONS.some(
      (section) => startsWithAny(flat, [section]) && OFF.test(this.#valueOf(`${section}.enabled`)),
    );
  }

  /** Whether the server is already at least as protected as the value requests. */
  #asksForNothingMore(flat: string, value: string): boolean {
    const is = (...names: readonly string[]): boolean => names.some((name) => flat === flatName(name));
    if (is(`${AUTHENTICATION}.unprotected-api`))
      return ON.test(value) || requiresCredentials(this.configuration);
    if (is(`${AUTHENTICATION}.method`)) {
      const method = value.toLowerCase();
      if (method === authenticationModeOf(this.configuration)) return true;
      return method === 'oidc'
        ? this.#asksForTokens
        : method === 'none' || (method === 'basic' && this.#isApiOpen);
    }
    if (startsWithAny(flat, ['server.ssl.key'])) return this.#valueOf('server.ssl.certificate') !== '';
    if (startsWithAny(flat, ['management.endpoint']) && flat.includes('access')) {
      return value.toLowerCase() === 'unrestricted';
    }
    if (startsWithAny(flat, ['zeebe.broker.experimental.partitioning', 'camunda.cluster.partitioning'])) {
      const schemes = [
        'zeebe.broker.experimental.partitioning.scheme',
        'camunda.cluster.partitioning.scheme',
      ];
      return schemes.every((name) => ['', 'roundrobin'].includes(flatName(this.#valueOf(name))));
    }
    return /enabled$|enableauthorizations?$/.test(flat) && OFF.test(value);
  }

  #valueOf(name: string): string {
    return this.#values.get(flatName(name)) ?? '';
  }
}

function valueOf({ raw }: GivenSetting): string {
  return [raw].flat().join().trim();
}

function ignored(setting: GivenSetting, reason: string): Verdict {
  return { kind: 'ignored', name: writtenName(setting), reason };
}

function notSupported(setting: GivenSetting, topic: Topic, advice: string): Verdict {
  const problem = `${nameOf(setting)} is about ${topic} and is not supported. ${advice}`;
  return { kind: 'stop', topic, problem };
}

function adviceFor({ path }: GivenSetting): string {
  const flat = flatName(path);
  const located = locate(path);
  const misspelled = located.kind === 'setting' ? undefined : misspelledSetting(flat);
  const alternative = ALTERNATIVES.find(([prefixes]) => startsWithAny(flat, prefixes))?.[1];
  const meant =
    misspelled ?? (alternative === undefined && located.kind === 'unknown' ? located.suggestion : undefined);
  if (meant !== undefined) return `Did you mean ${meant}?`;
  return alternative ?? 'Remove it to start without it; `grevy config` lists the supported settings.';
}

function warningFor(setting: GivenSetting): Verdict {
  const { path, origin } = setting;
  if (origin.kind === 'environment' && !isOwnVariable(origin.variable)) return { kind: 'silent' };
  const located = locate(path);
  if (located.kind !== 'unknown') return ignored(setting, 'Grevy does not support them');
  return { kind: 'unknown', name: writtenName(setting), origin, suggestion: located.suggestion };
}
