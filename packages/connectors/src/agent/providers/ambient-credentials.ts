/**
 * Ensures that the installation's own cloud credentials are sent only to the endpoint that the operator has configured (ADR 161).
 */
import { ConnectorInputError } from '../../errors.js';
import { httpUrl } from '../../network/guarded-network.js';

export interface EndpointChoice {
  /** The element's `endpoint`, and the name of that input. */
  readonly given: string | undefined;
  readonly inputName: string;
  /** The environment variable with which an operator replaces the provider's own endpoint. */
  readonly variable: string;
  readonly standard: string;
  /** Whether the element uses the installation's credentials instead of its own. */
  readonly isAmbient: boolean;
}

/**
 * Returns the provider's endpoint.
 * @throws ConnectorInputError if the element names its own endpoint but uses the installation's credentials
 */
export function chosenEndpoint({ given, inputName, variable, standard, isAmbient }: EndpointChoice): URL {
  const configured = httpUrl(process.env[variable]?.trim() || standard);
  const chosen = given === undefined ? configured : httpUrl(given.trim());
  if (!isAmbient || chosen.href === configured.href) return chosen;
  throw new ConnectorInputError(
    `The input '${inputName}' cannot be used with the credentials of the installation. Remove it, or give the element credentials of its own. An operator can set the endpoint with the environment variable ${variable} of the connectors.`,
  );
}
