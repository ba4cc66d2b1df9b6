/** Warns of secrets that are given without a value, as when a deployment has failed to fill in a variable. */
import { locate } from '../known-paths.js';
import { type Environment, settingsOfEmptyVariables } from '../sources/environment-variables.js';
import { type GivenSetting, originText } from '../sources/given-setting.js';
import { flatName } from '../sources/spelling.js';

/** Matches the name of a secret. Only the end of the name counts, because `tokenUrl` and `secretFile` are not secrets. */
const SECRET = /(password|secret|token|(secret|access|api)key)$/;

export function emptySecretNotices(
  given: readonly GivenSetting[],
  environment: Environment,
): readonly string[] {
  const notices = new Map<string, string>();
  // Later settings override earlier ones. Empty environment variables come first, because they must not override a value from any
  // other source.
  for (const { path, raw, origin } of [...settingsOfEmptyVariables(environment), ...given]) {
    const located = SECRET.test(flatName(path)) ? locate(path) : undefined;
    if (located?.kind !== 'setting' || located.setting.effect.kind !== 'applied') continue;
    const name = [located.path, ...located.below].join('.');
    if (String(raw).trim() !== '') notices.delete(flatName(name));
    else notices.set(flatName(name), `The secret ${name} (${originText(origin)}) is empty.`);
  }
  return [...notices.values()];
}
