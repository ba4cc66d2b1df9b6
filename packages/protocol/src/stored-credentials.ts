/** How a connector element selects a stored credential, which Camunda 8.10 keeps in a cluster variable (spec 34 §3.5). */

/** The name of the input mapping's target, or of the inbound property, that selects the credential. */
export const CREDENTIAL_INPUT = 'authenticationConfiguration';

/** The job types that accept a stored credential, each with the path of the input that contains the request's URL. */
export const JOB_TYPES_WITH_CREDENTIAL: ReadonlyMap<string, readonly string[]> = new Map([
  ['io.camunda:http-json:1', ['url']],
  ['io.camunda:connector-graphql:1', ['graphql', 'url']],
]);

export interface CredentialReference {
  /**
   * The scope of the cluster variable: `tenant`, `cluster` or `env`. `env` prefers the tenant's variable and falls back to the
   * global one.
   */
  readonly scope: string;
  readonly name: string;
}

const REFERENCE = /^\s*=\s*camunda\.vars\.(env|tenant|cluster)\.(?:`([^`]+)`|([\p{L}\d_]+))\s*$/u;

/**
 * Parses an expression that consists of just one cluster variable, such as `=camunda.vars.env.erp`. Returns undefined for
 * anything else.
 */
export function credentialReferenceOf(source = ''): CredentialReference | undefined {
  const [, scope, quoted, plain = ''] = REFERENCE.exec(source) ?? [];
  return scope === undefined ? undefined : { scope, name: quoted ?? plain };
}
