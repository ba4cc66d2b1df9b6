/** SCALE (ADR 165): the records that copy the global state to newly added partitions. The value type is specific to Grevy. */
import { NO_KEY } from '../key.js';
import type { Infer, VariantOf } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_HARDENING } from '../schema/since.js';
import { clusterVariable } from './cluster-variable.js';
import { conditionalSubscription } from './conditional-subscription.js';
import { decisionRequirements } from './decision-requirements.js';
import { decision } from './decision.js';
import { form } from './form.js';
import { globalListener } from './global-listener.js';
import { groupNames } from './group-names.js';
import { jobPolicy } from './job-policy.js';
import { messageStartEventSubscription } from './message-start-event-subscription.js';
import { process } from './process.js';
import { resource } from './resource.js';
import { signalSubscription } from './signal-subscription.js';

/**
 * The partition that copies the global state, such as deployed definitions, to newly added partitions. It is partition 1, which
 * processes every change of that state.
 */
export const SCALE_PARTITION_ID = 1;

/**
 * The value types of the global state, which every partition has and which is copied to new partitions. Their order is stored, so
 * only append to this table.
 */
const COPIED_VALUES = {
  PROCESS: process,
  DECISION_REQUIREMENTS: decisionRequirements,
  DECISION: decision,
  FORM: form,
  RESOURCE: resource,
  CLUSTER_VARIABLE: clusterVariable,
  GLOBAL_LISTENER: globalListener,
  MESSAGE_START_EVENT_SUBSCRIPTION: messageStartEventSubscription,
  SIGNAL_SUBSCRIPTION: signalSubscription,
  CONDITIONAL_SUBSCRIPTION: conditionalSubscription,
  GROUP_NAMES: groupNames,
  JOB_POLICY: jobPolicy,
};
export type CopiedValue = VariantOf<typeof COPIED_VALUES>;

const copiedEntity = object((field) => ({
  /** The key for the entity's CREATED event, or `NO_KEY` if the receiving partition generates a key. */
  key: field.key(NO_KEY),
  content: field.variant(COPIED_VALUES),
}));
export type CopiedEntity = Infer<typeof copiedEntity>;

export const scale = object((field) => ({
  /** The number of partitions, including those that are being added. */
  partitionCount: field.int(0),
  /** The number of partitions, counted from partition 1, that already have the global state, such as the deployed definitions. */
  readyPartitionCount: field.int(0),
  entities: field.listOf(copiedEntity),
  /**
   * The global state is copied to new partitions in pages, in key order. `lastKey` is the last key that this page covers.
   * `endKey` is the exclusive upper bound of the keys that are being copied.
   */
  lastKey: field.key(NO_KEY),
  endKey: field.key(NO_KEY),
  /**
   * In ANNOUNCE, these two fields identify the last purge of the cluster, if there was one: the ID of its cluster change, and its
   * key.
   */
  purgeId: field.long(0),
  purgeKey: field.key(NO_KEY),
  /**
   * In ANNOUNCE, this field and the next two pass the state of the engine's controlled clock, such as a pinned time, on to other
   * partitions.
   */
  clockKey: field.key(NO_KEY),
  isClockPinned: field.boolean(false),
  clockMs: field.long(0),
  /** In ANNOUNCE, the lower bound of the key counter: all partitions must issue their keys above it. */
  lowestKeyCounter: field.long(0, STORED_ONLY_SINCE_HARDENING),
}));
export type ScaleValue = Infer<typeof scale>;

export const scaleIntents = {
  SCALE_UP: command(0),
  ANNOUNCE: command(1),
  /** From this event on, the partition also distributes commands to the new partitions. */
  ANNOUNCED: event(2),
  COPY_DEFINITIONS: command(3),
  DEFINITIONS_COPIED: event(4),
  COPY_START_EVENTS: command(5),
  START_EVENTS_COPIED: event(6),
  FINISH: command(7),
  /** From this event on, the new partitions accept new process instances. */
  SCALED_UP: event(8),
  /** Asks for the progress of the scale-up. The leader responds from its state, and writes nothing to the log. */
  QUERY: command(9),
  QUERIED: event(10),
} as const;
