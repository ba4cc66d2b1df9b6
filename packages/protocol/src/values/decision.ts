/** DECISION (spec 03 §8.4): a DMN decision. Deployments describe their decisions in the same shape. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { SINCE_8_9 } from '../schema/since.js';

export const decision = object((field) => ({
  decisionId: field.identifier(''),
  decisionName: field.identifier(''),
  version: field.int(-1),
  decisionKey: field.key(NO_KEY),
  decisionRequirementsId: field.identifier(''),
  decisionRequirementsKey: field.key(NO_KEY),
  /** Whether the decision is identical to one that is already deployed. It is only set in deployment records. */
  duplicate: field.boolean(false),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** The version tag; empty if the decision has none (spec 30 §6.1). */
  versionTag: field.identifier('', SINCE_8_9),
  /** The deployment that created this version; `NO_KEY` if the version is stored without one. */
  deploymentKey: field.key(NO_KEY, SINCE_8_9),
}));
export type DecisionValue = Infer<typeof decision>;

export const decisionIntents = {
  CREATED: event(0),
  DELETED: event(1),
} as const;
