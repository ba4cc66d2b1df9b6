/** Reads from the configuration which variables are masked, in the form that all parts of the server use. */
import { type Configuration, ConfigurationError, SETTINGS } from '@grevy/configuration';
import { masksWith } from '@grevy/protocol';

/**
 * Returns the masks for variable values from the configuration.
 * @throws ConfigurationError if an entry of `maskedByNameOnly` is not among the masked variables
 */
export function maskedVariablesOf(configuration: Configuration): readonly string[] {
  const names = configuration.value(SETTINGS['grevy.rest.maskedVariables']);
  const byNameOnly = configuration.value(SETTINGS['grevy.rest.maskedByNameOnly']).map((entry) => {
    const listed = names.find((name) => name.toLowerCase() === entry.toLowerCase());
    if (listed !== undefined) return listed;
    throw new ConfigurationError([
      `grevy.rest.maskedByNameOnly has '${entry}', which is no entry of grevy.rest.maskedVariables. List it in both.`,
    ]);
  });
  return masksWith(names, byNameOnly);
}
