/** `grevy config`: the configuration that `grevy start` would run with, and where each value comes from. */
import { ConfigurationError, configurationSchema, type EffectiveSetting } from '@grevy/configuration';
import { UsageFailure } from '../../terminal/failure.js';
import {
  configurationSources,
  loadConfiguration,
  type LoadedConfiguration,
} from '@grevy/server/configuration';

interface ConfigOptions {
  readonly config?: string;
  readonly schema?: boolean;
  readonly json?: boolean;
}

/**
 * Prints the configuration to standard output, and warnings about ineffective settings to standard error.
 * @throws UsageFailure if the settings are invalid
 */
export function config(options: ConfigOptions): void {
  if (options.schema === true) {
    print(JSON.stringify(configurationSchema(), undefined, 2));
    return;
  }
  const { effective } = loadSettings(options);
  print(options.json === true ? JSON.stringify(effective, undefined, 2) : effective.map(line).join('\n'));
}

/**
 * Loads the configuration, and warns of ineffective settings on standard error.
 * @throws UsageFailure if the settings are invalid
 */
export function loadSettings(options: Pick<ConfigOptions, 'config'>): LoadedConfiguration {
  try {
    const loaded = loadConfiguration(configurationSources(options.config, process.env));
    for (const notice of loaded.notices) process.stderr.write(`grevy: ${notice}\n`);
    return loaded;
  } catch (error) {
    if (error instanceof ConfigurationError) throw new UsageFailure(error.message);
    throw error;
  }
}

function line({ path, value, origin, hasEffect }: EffectiveSetting): string {
  const comment = hasEffect || origin === 'default' ? origin : `${origin}, without effect`;
  return `${path}: ${value === '' ? '~' : JSON.stringify(value)} # ${comment}`;
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
