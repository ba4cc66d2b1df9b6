/** CLUSTER_VARIABLE (spec 30 §10): a named JSON value that the expressions of all processes, or of one tenant's, can read. */
import { EMPTY_DOCUMENT, JSON_NULL } from '../json-text.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { SINCE_8_10, STORED_ONLY_SINCE_8_10, STORED_ONLY_SINCE_1_1 } from '../schema/since.js';

/** The order is stored: append only. */
export const CLUSTER_VARIABLE_SCOPES = ['GLOBAL', 'TENANT'] as const;
export const CLUSTER_VARIABLE_KINDS = ['JSON', 'SECRET_REFERENCE'] as const;

export const clusterVariable = object((field) => ({
  name: field.identifier(),
  /** Null in DELETE and DELETED. */
  value: field.jsonText(JSON_NULL),
  scope: field.enumeration(CLUSTER_VARIABLE_SCOPES, 'GLOBAL'),
  /** Empty for a global variable. */
  tenantId: field.identifier(''),
  /** Texts and numbers by name. Searches go by them, and expressions do not see them. */
  metadata: field.document(EMPTY_DOCUMENT, SINCE_8_10),
  /** In UPDATE: whether empty `metadata` removes the stored ones. Otherwise they stay. */
  clearsMetadata: field.boolean(false, STORED_ONLY_SINCE_8_10),
  /** Whether `camunda.secrets.NAME` in the strings of the value refers to a secret. Only CREATE chooses it. */
  kind: field.enumeration(CLUSTER_VARIABLE_KINDS, 'JSON', STORED_ONLY_SINCE_1_1),
  /** In UPDATE: the value names a secret that the sender may not use. Only the partition knows whether the kind makes that matter. */
  namesForbiddenSecret: field.boolean(false, STORED_ONLY_SINCE_1_1),
}));

export const clusterVariableIntents = {
  CREATE: command(0),
  CREATED: event(1),
  UPDATE: command(2),
  UPDATED: event(3),
  DELETE: command(4),
  DELETED: event(5),
} as const;
