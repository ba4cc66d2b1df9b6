/** Lists every setting with its effective value and its origin, for display. Secrets are masked. */
import type { Configuration } from '../configuration.js';
import { isTreeSetting, SETTING_ENTRIES } from '../settings/settings.js';
import { originText } from '../sources/given-setting.js';
import type { RawValue } from '../values/raw-value.js';
import { doubtfulPeriods } from './doubtful-periods.js';

export interface EffectiveSetting {
  readonly path: string;
  /** The value as it was given, or the default in the setting's notation. It is '' if there is no value. */
  readonly value: string;
  /** Where the value comes from: `default`, a file and line, an environment variable or a flag. */
  readonly origin: string;
  readonly hasEffect: boolean;
}

export const MASK = '***';
/** Matches the names of settings with secret values. These include chat webhooks, whose URL has the secret in its path. */
export const SECRET_NAME =
  /password|passwd|secret|token|credential|authorization|access-?_?key|api-?_?key|(private-?_?|keystore\.)key$|notifications\.\w+\.url$/i;
/** Matches the credentials in a URL, as in `https://user:password@host` or `nats://token@host`. */
const USER_INFO = /\/\/[^/\s]*@/g;
/** A secret within a value, as in the properties of a Kafka client or the query of a URL. */
const INNER_SECRET = /(password|secret|token|key)\w*\s*=/i;

export function effectiveSettings(configuration: Configuration): readonly EffectiveSetting[] {
  const doubtful = new Set(doubtfulPeriods(configuration).map(({ path }) => path));
  return givenSettings(configuration).map((setting) =>
    doubtful.has(setting.path)
      ? {
          ...setting,
          value: 'unlimited',
          origin: `${setting.origin}, where the unit of ${setting.value} is unclear`,
        }
      : setting,
  );
}

function givenSettings(configuration: Configuration): readonly EffectiveSetting[] {
  return SETTING_ENTRIES.flatMap(([path, setting]): readonly EffectiveSetting[] => {
    const hasEffect = setting.effect.kind === 'applied';
    if (isTreeSetting(setting)) {
      return configuration.givenLeaves(setting).map(({ name, raw, origin }) => ({
        path: `${path}.${name}`,
        value: SECRET_NAME.test(name) ? MASK : formatValue(raw),
        origin: originText(origin),
        hasEffect,
      }));
    }
    const given = configuration.given(setting);
    if (given === undefined) return [{ path, value: setting.defaultText, origin: 'default', hasEffect }];
    const value = SECRET_NAME.test(path) ? MASK : formatValue(given.raw);
    return [{ path, value, origin: originText(given.origin), hasEffect }];
  });
}

export function formatValue(raw: RawValue): string {
  const text = (typeof raw === 'string' ? raw : raw.join(', ')).replaceAll(USER_INFO, `//${MASK}@`);
  const secret = INNER_SECRET.exec(text);
  return secret === null ? text : text.slice(0, secret.index + secret[0].length) + MASK;
}
