/** Applies the stored credential that a job's element has chosen, in place of the element's own fields (spec 34 §3.5). */
import type { JsonObject, JsonValue } from '@grevy/client';
import { CAMUNDA_VARIABLE } from '@grevy/feel';
import {
  CREDENTIAL_INPUT,
  credentialReferenceOf,
  JOB_TYPES_WITH_CREDENTIAL,
} from '@grevy/protocol/stored-credentials';
import { ConnectorInputError } from '../errors.js';
import type { DeployedElement } from '../gateway/deployed-model.js';
import { isJsonObject } from '../json.js';
import { mappingsAround } from '../secrets/process-secrets.js';
import { injectedSecretsOf } from '../secrets/server-secrets.js';
import type { UsedSecrets } from '../secrets/used-secrets.js';
import { confineCredential, type Destination } from './credential-origin.js';
import type { CredentialSource } from './credential-source.js';
import {
  credentialOf,
  readCredential,
  type StoredCredential,
  unusableCredential,
  urlWith,
} from './stored-credential.js';
import { writtenTextsOf } from './written-texts.js';

export interface JobCredential {
  /**
   * The job's variables without the fields that the credential replaces. Those fields are left out so that they are not
   * validated, and no secrets are inserted into them.
   */
  readonly variables: JsonObject;
  /**
   * Returns a connector input with the stored credential filled in. This runs after references to connector secrets have been
   * resolved, so such a reference inside a credential stays plain text. Only the BPMN model may refer to secrets.
   */
  applyTo(name: string, value: JsonValue): JsonValue;
  /**
   * Checks where the request would send the credential.
   * @throws ForeignOriginError if the connector's inputs would take the credential to another origin
   */
  confine(inputs: Readonly<Record<string, unknown>>): void;
}

interface Job {
  readonly job: { readonly type: string; readonly tenantId: string };
  readonly element: DeployedElement;
  readonly variables: JsonObject;
  readonly headers: Readonly<Record<string, string>>;
}

/**
 * Reads the stored credential that the job's element has chosen, or returns undefined if it has chosen none.
 * @throws ConnectorInputError if the credential cannot be used
 */
export async function credentialOfJob(
  { job, element, variables, headers }: Job,
  source: CredentialSource,
  secrets: UsedSecrets,
): Promise<JobCredential | undefined> {
  const sourceOf = (name: string) => element.inputs.findLast(({ target }) => target.trim() === name)?.source;
  const urlPath = JOB_TYPES_WITH_CREDENTIAL.get(job.type);
  const reference = credentialReferenceOf(sourceOf(CREDENTIAL_INPUT));
  if (urlPath === undefined || reference === undefined) return undefined;
  // Input mappings read cluster variables through the name `camunda`, so a process variable of that name would hide them. It is
  // rejected, because whoever has set it could supply both the element's URL and the credential.
  if (Object.hasOwn(variables, CAMUNDA_VARIABLE)) {
    throw unusableCredential(
      reference,
      `The variable '${CAMUNDA_VARIABLE}' has hidden the cluster variables from the input mappings. Remove it, and then activate the element anew instead of retrying.`,
    );
  }
  const credential =
    usableCopy(variables[CREDENTIAL_INPUT] ?? null, headers, secrets) ??
    (await readCredential(reference, source(reference, job.tenantId), secrets));
  const withUrl = (own: JsonValue = null) => urlWith(credential, own, sourceOf(urlPath.join('.')));
  const { graphql } = variables;
  return {
    variables: {
      ...variables,
      authentication: null,
      ...(isJsonObject(graphql) && { graphql: { ...graphql, authentication: null } }),
    },
    applyTo(name, value) {
      if (name === 'authentication') return credential.authentication;
      if (name === 'url') return withUrl(value);
      return name === 'graphql' && isJsonObject(value) ? { ...value, url: withUrl(value.url) } : value;
    },
    confine(inputs) {
      const parent = urlPath.slice(0, -1);
      const request = (parent[0] === undefined ? inputs : inputs[parent[0]]) as Destination;
      confineCredential(reference, credential, request, secrets, (input) =>
        writtenTextsOf(mappingsAround(element.xml), [...parent, ...input]),
      );
    },
  };
}

/**
 * Returns the copy of the credential that the input mapping made when the task began. Returns undefined if that copy is missing
 * or invalid, and the caller then reads the credential from the server. A retry can thus succeed once somebody has created or
 * corrected the credential.
 */
function usableCopy(
  copy: JsonValue,
  headers: Job['headers'],
  secrets: UsedSecrets,
): StoredCredential | undefined {
  const secretNames = injectedSecretsOf(headers, { [CREDENTIAL_INPUT]: copy }).map(([name]) => name);
  try {
    return credentialOf(copy, secretNames, secrets);
  } catch (error) {
    if (error instanceof ConnectorInputError) return undefined;
    throw error;
  }
}
