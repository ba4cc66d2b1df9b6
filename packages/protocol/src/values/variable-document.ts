/** VARIABLE_DOCUMENT (spec 03 §8.18): variables that a client sets. */
import { DEFAULT_TENANT_JSON, VARIABLE_UPDATE_SEMANTICS } from '../enums.js';
import { EMPTY_DOCUMENT, NO_JSON } from '../json-text.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import {
  SINCE_8_9,
  STORED_ONLY_SINCE_1_3,
  STORED_ONLY_SINCE_1_4,
  STORED_ONLY_SINCE_1_5,
  STORED_ONLY_SINCE_1_6,
  STORED_ONLY_SINCE_1_7,
} from '../schema/since.js';

const scopeVariables = object((field) => ({
  scopeKey: field.key(),
  variables: field.document(EMPTY_DOCUMENT),
}));

/** Sets or removes the value at a path of `variable-path.ts`. */
const variableEdit = object((field) => ({
  path: field.string(),
  /** `NO_JSON` removes the value. */
  value: field.jsonText(NO_JSON),
  /** `NO_JSON` if any value may be stored. */
  expected: field.jsonText(NO_JSON),
  scopeKey: field.key(NO_KEY),
  /** Whether the edit only compares `expected`. Its `value` is the same text, which a leader of 1.6 would write. */
  comparesOnly: field.boolean(false, STORED_ONLY_SINCE_1_7),
}));
export type VariableEdit = Infer<typeof variableEdit>;

const lostField = object((field) => ({ path: field.identifiers() }));

/** A variable that a correction has changed in `count` instances of one element. */
const variableChange = object((field) => ({
  kind: field.enumeration(['CREATED', 'REPLACED', 'REFRESHED'] as const, 'CREATED'),
  name: field.identifier(),
  elementId: field.identifier(),
  bpmnProcessId: field.identifier(),
  /** The key of the first of these instances. */
  processInstanceKey: field.key(),
  count: field.int(1),
  lostFields: field.listOf(lostField),
  hasMoreLostFields: field.boolean(false),
}));
export type VariableChange = Infer<typeof variableChange>;

export const variableDocument = object(
  (field) => ({
    /** Scope given by the client. */
    scopeKey: field.key(),
    updateSemantics: field.enumeration(VARIABLE_UPDATE_SEMANTICS, 'PROPAGATE'),
    variables: field.document(EMPTY_DOCUMENT),
    /** Only in CORRECT: values for the element with the incident, and for the scopes around it. */
    localVariables: field.listOf(scopeVariables, STORED_ONLY_SINCE_1_3),
    /** Only in CORRECT: further incidents of the same call hierarchy. */
    otherIncidentKeys: field.keys(STORED_ONLY_SINCE_1_4),
    /** Only in CORRECT: the ID of the element or process whose `variables` are meant. */
    scopeId: field.string('', STORED_ONLY_SINCE_1_4),
    /** Only in CORRECT: the loop items and targets of input mappings to compute again. */
    refresh: field.identifiers(STORED_ONLY_SINCE_1_4),
    /** Only in commands: whether the placeholder of a masked value stands for the stored value. */
    keepsMaskedValues: field.boolean(false, STORED_ONLY_SINCE_1_4),
    /** Only in commands: whether the sender can read `changes` and typed reasons, which a gateway of 1.4 cannot. */
    reportsOutcome: field.boolean(false, STORED_ONLY_SINCE_1_5),
    /** Only in the response to such a command. */
    changes: field.listOf(variableChange, STORED_ONLY_SINCE_1_5),
    /** The masks of the sender. A gateway of 1.6 sends them only if a placeholder stands for a repetition. */
    maskedVariables: field.identifiers(STORED_ONLY_SINCE_1_6),
    /** Only in commands, as are the next four fields. In UPDATE, they all need `reportsResult`. */
    edits: field.listOf(variableEdit, STORED_ONLY_SINCE_1_6),
    /** Whether to apply the plan although its result looks like a mistake. */
    isForced: field.boolean(false, STORED_ONLY_SINCE_1_6),
    /** Only in UPDATE: whether to skip the variables and paths that have a value. */
    ifMissing: field.boolean(false, STORED_ONLY_SINCE_1_6),
    /** Whether to refresh the copies of all running steps and called processes. */
    refreshesCopies: field.boolean(false, STORED_ONLY_SINCE_1_6),
    reportsResult: field.boolean(false, STORED_ONLY_SINCE_1_6),
    /** Only in the response to a command with `reportsResult`: a `CorrectionReport` as JSON. */
    report: field.string('', STORED_ONLY_SINCE_1_6),
  }),
  { tenantId: DEFAULT_TENANT_JSON },
);
export type VariableDocumentValue = Infer<typeof variableDocument>;

export const variableDocumentIntents = {
  UPDATE: command(0),
  UPDATED: event(1),
  /** These two only for the scope of a native user task, whose listeners may deny the update (spec 31 §5). */
  UPDATING: event(2, SINCE_8_9),
  UPDATE_DENIED: event(3, SINCE_8_9),
  /** The key of the command is that of an incident (spec 13 §9.7). */
  CORRECT: command(100, STORED_ONLY_SINCE_1_3),
  /** The dry run of CORRECT, or without a key of UPDATE. It is never written to a log. */
  QUERY: command(101, STORED_ONLY_SINCE_1_6),
} as const;
