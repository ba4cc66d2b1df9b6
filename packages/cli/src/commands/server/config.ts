/** `grevy config`: the configuration that `grevy start` would run with, and where each value comes from. */
import {
  ConfigurationError,
  configurationSchema,
  type EffectiveSetting,
  previewRules,
  statementOf,
} from '@grevy/configuration';
import { messageOf } from '@grevy/protocol/message-of';
import type { ManagementOptions } from '../../management/management-client.js';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';
import {
  checkExporters,
  configurationSources,
  loadConfiguration,
  type LoadedConfiguration,
} from '@grevy/server/configuration';

type ListedRule = Omit<EffectiveSetting, 'hasEffect'>;

interface ConfigOptions extends ManagementOptions {
  readonly running?: boolean;
  readonly diff?: boolean;
  readonly config?: readonly string[];
  readonly schema?: boolean;
  readonly json?: boolean;
}

/**
 * Prints the configuration to standard output, and warnings about ineffective settings to standard error.
 * @throws UsageFailure if the settings are invalid, or if an exporter cannot be loaded or rejects its arguments
 */
export async function config(options: ConfigOptions): Promise<void> {
  if (options.schema === true) {
    print(JSON.stringify(configurationSchema(), undefined, 2));
    return;
  }
  if (options.running === true) return showRules(options);
  if (options.diff === true) return showChanges(options);
  const { effective, server, standaloneGateway } = loadSettings(options);
  if (standaloneGateway === undefined) {
    const warnings = await checkExporters(server).catch((cause: unknown) => {
      throw new UsageFailure(messageOf(cause), { cause });
    });
    warnings.forEach(warn);
  }
  print(options.json === true ? JSON.stringify(effective, undefined, 2) : effective.map(line).join('\n'));
}

async function runningRules(options: ConfigOptions): Promise<readonly ListedRule[]> {
  const { managementRequest } = await import('../../management/management-client.js');
  return (await managementRequest<{ rules: readonly ListedRule[] }>(options, 'GET', '/actuator/rules')).rules;
}

/** @throws CommandFailure if the guard would object */
async function showChanges(options: ConfigOptions): Promise<void> {
  const statement = statementOf(loadSettings(options).stating);
  const preview = previewRules(await runningRules(options), statement);
  const { changes, objections } = preview;
  const lines = changes.map(
    ({ name, from, to, warning }) =>
      `${name}: ${from} -> ${to}${warning === undefined ? '' : `, which ${warning}`}`,
  );
  print(
    options.json === true
      ? JSON.stringify(preview, undefined, 2)
      : lines.join('\n') || 'No rule would change.',
  );
  if (objections.length === 0) return;
  throw new CommandFailure(
    ['The guard would keep the stored rules.', ...objections.map(({ advice }) => advice)].join('\n'),
  );
}

async function showRules(options: ConfigOptions): Promise<void> {
  const rules = await runningRules(options);
  const lines = rules.map((rule) => line({ ...rule, hasEffect: true }));
  print(
    options.json === true
      ? JSON.stringify(rules, undefined, 2)
      : [...lines, '# All other rules have their defaults.'].join('\n'),
  );
}

/**
 * Loads the configuration, and warns of ineffective settings on standard error.
 * @throws UsageFailure if the settings are invalid
 */
export function loadSettings(options: Pick<ConfigOptions, 'config'>): LoadedConfiguration {
  try {
    const loaded = loadConfiguration(configurationSources(options.config, process.env));
    for (const notice of loaded.notices) warn(notice);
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

function warn(text: string): void {
  process.stderr.write(`grevy: ${text}\n`);
}
