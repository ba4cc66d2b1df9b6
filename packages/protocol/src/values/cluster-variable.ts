/** CLUSTER_VARIABLE (spec 30 §10): a named JSON value that the expressions of all processes, or of one tenant's, can read. */
import { EMPTY_DOCUMENT, JSON_NULL } from '../json-text.js';
import { object } from '../schema/object.js';
import { SINCE_8_10, STORED_ONLY_SINCE_8_10, STORED_ONLY_SINCE_1_1 } from '../schema/since.js';

/** The scopes of cluster variables. Their indexes are stored, so only append to this list. */
export const CLUSTER_VARIABLE_SCOPES = ['GLOBAL', 'TENANT'] as const;
export const CLUSTER_VARIABLE_KINDS = ['JSON', 'SECRET_REFERENCE'] as const;

export const clusterVariable = object((field) => ({
  name: field.identifier(),
  /** The variable's value as JSON; null in DELETE and DELETED. */
  value: field.jsonText(JSON_NULL),
  scope: field.enumeration(CLUSTER_VARIABLE_SCOPES, 'GLOBAL'),
  /** The variable's tenant; empty for a global variable. */
  tenantId: field.identifier(''),
  /** Named strings and numbers that searches can filter by. Expressions do not see them. */
  metadata: field.document(EMPTY_DOCUMENT, SINCE_8_10),
  /** In UPDATE, whether empty `metadata` removes the stored metadata instead of keeping it. */
  clearsMetadata: field.boolean(false, STORED_ONLY_SINCE_8_10),
  /** The kind decides whether `camunda.secrets.NAME` in the value's strings refers to a secret. Only CREATE can set it. */
  kind: field.enumeration(CLUSTER_VARIABLE_KINDS, 'JSON', STORED_ONLY_SINCE_1_1),
  /**
   * In UPDATE, whether the value refers to a secret that the sender may not use. That is forbidden only in a variable of the kind
   * SECRET_REFERENCE. The gateway does not know the variable's kind, so it sets this flag and the partition decides.
   */
  namesForbiddenSecret: field.boolean(false, STORED_ONLY_SINCE_1_1),
}));
