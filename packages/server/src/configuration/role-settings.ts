/** Reads the settings that map tokens to roles, for gRPC and for the REST API. */
import { SETTINGS, type Configuration } from '@grevy/configuration';
import type { Role, RoleSettings } from '@grevy/gateway';

/** Returns the role settings, or undefined if every token may do everything. */
export function roleSettings(configuration: Configuration): RoleSettings | undefined {
  const claim = configuration.value(SETTINGS['grevy.rest.roles.claim']);
  const named = (role: Role): readonly string[] => {
    const names = configuration.value(SETTINGS[`grevy.rest.roles.${role}`]);
    return names.length === 0 ? [role] : names;
  };
  if (claim === undefined) return undefined;
  return { claim, names: { viewer: named('viewer'), operator: named('operator'), admin: named('admin') } };
}
