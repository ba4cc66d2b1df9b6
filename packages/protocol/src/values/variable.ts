/** VARIABLE (spec 03 §8.17): a variable of a scope. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import type { Infer } from '../schema/description.js';
import { event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import {
  STORED_ONLY_SINCE_1_6,
  STORED_ONLY_SINCE_2_1,
  STORED_ONLY_SINCE_8_10,
  STORED_ONLY_SINCE_8_9,
} from '../schema/since.js';
import { secretPlace } from './secret-place.js';

export const variable = object((field) => ({
  name: field.identifier(),
  /**
   * The value as canonical JSON text. In MIGRATED it is `NO_JSON`, and in ITEM_UPDATED it is only the changed item of the list.
   * In DOCUMENT_CREATED it is the object of all variables, and the name is empty.
   */
  value: field.jsonText(),
  /** Element instance key of the owning scope. */
  scopeKey: field.key(),
  processInstanceKey: field.key(),
  processDefinitionKey: field.key(),
  bpmnProcessId: field.identifier(''),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /**
   * In LIST_UPDATED and ITEM_UPDATED, this is the index of the item that was replaced or appended. In DOCUMENT_CREATED, it is the
   * index of the last member.
   */
  itemIndex: field.int(0, STORED_ONLY_SINCE_8_9),
  /** In LIST_UPDATED and ITEM_UPDATED, the log position of the variable's last LIST_UPDATED event. */
  basePosition: field.long(0, STORED_ONLY_SINCE_8_9),
  /**
   * The strings within the value that contain secret references from an input mapping, with their paths. The list survives later
   * updates of the variable, so comparing it with the value shows which of these strings have been overwritten.
   */
  secretPlaces: field.listOf(secretPlace, STORED_ONLY_SINCE_8_10),
}));
export type VariableValue = Infer<typeof variable>;

export const variableIntents = {
  CREATED: event(0),
  UPDATED: event(1),
  /** Zeebe added this intent after 8.3 (spec 03 §12). */
  MIGRATED: event(2),
  /**
   * An item of a long output collection has changed. Exporters get LIST_UPDATED and ITEM_UPDATED as UPDATED with the whole value
   * (ADR 244).
   */
  LIST_UPDATED: event(100, STORED_ONLY_SINCE_8_9),
  ITEM_UPDATED: event(101, STORED_ONLY_SINCE_8_9),
  /**
   * An edit has removed the variable. Exporters do not get this event, but only the UPDATED event that precedes it. That event
   * has the value of the same variable in an enclosing scope, or null if there is none.
   */
  DELETED: event(102, STORED_ONLY_SINCE_1_6),
  /** A start has created several variables. Exporters get one CREATED event for each (ADR 380). */
  DOCUMENT_CREATED: event(103, STORED_ONLY_SINCE_2_1),
} as const;
