/** Prepares a node for following the rules of its installation (ADR 340). */
import { type Configuration, ConfigurationError, SETTINGS } from '@grevy/configuration';
import { checkSettings, DEFAULT_SETTINGS } from '@grevy/gateway';
import { systemZone } from '@grevy/runtime';
import { EffectiveRules } from '../rules/effective-rules.js';
import type { RuledOptions } from '../rules/ruled-options.js';
import { brokerOptions } from './broker-options.js';
import type { ServerSources } from './configuration-file.js';
import { documentOptions } from './document-options.js';
import { gatewayOptions } from './gateway-options.js';
import { isEndpointEnabled } from './management-options.js';
import { postgresqlOptions } from './postgresql-options.js';
import { readModelOptions, retentionWarnings } from './read-model-options.js';
import { restOptions } from './rest-options.js';

/** Returns the options that depend on rules. */
export function ruledOptions(configuration: Configuration, isContainer = false): Required<RuledOptions> {
  return {
    broker: brokerOptions(configuration),
    gateway: gatewayOptions(configuration),
    rest: restOptions(configuration, isContainer),
    readModel: readModelOptions(configuration),
    retentionWarnings: retentionWarnings(configuration),
    postgresql: postgresqlOptions(configuration),
    documents: documentOptions(configuration),
    erasureDeadlineMs: configuration.value(SETTINGS['grevy.data.erasureDeadline']),
    isEndpointEnabled: isEndpointEnabled(configuration),
  };
}

/** @param own the options of the node's own settings */
export function effectiveRules(
  configuration: Configuration,
  own: RuledOptions,
  sources: ServerSources,
): EffectiveRules {
  const { tracing } = own.gateway?.settings ?? {};
  return new EffectiveRules(withZoneOfVariable(configuration, sources), own, (ruled) => {
    const options = ruledOptions(ruled, sources.isContainer);
    const settings = { ...DEFAULT_SETTINGS, ...options.gateway.settings, tracing };
    try {
      checkSettings(settings);
    } catch (error) {
      throw error instanceof RangeError ? new ConfigurationError([error.message]) : error;
    }
    return { ...options, gateway: { ...options.gateway, settings } };
  });
}

/** `TZ` is no alias of the setting, because the platform accepts more than the IDs of zones, and a wrong one only gets a notice. */
function withZoneOfVariable(
  configuration: Configuration,
  { environment = {} }: ServerSources,
): Configuration {
  const setting = SETTINGS['grevy.engine.timeZone'];
  if (configuration.given(setting) !== undefined || !environment['TZ'] || systemZone().isSubstitute)
    return configuration;
  return configuration.withValue(setting, {
    raw: systemZone().id,
    origin: { kind: 'environment', variable: 'TZ' },
  });
}
