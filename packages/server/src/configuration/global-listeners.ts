/** The global task listeners of the configuration (spec 31 §6). A faulty entry is left out with a warning. */
import {
  leavesOf,
  relaxed,
  isTree,
  SETTINGS,
  type Configuration,
  type SettingTree,
} from '@grevy/configuration';
import { TASK_LISTENER_EVENTS, VALUE_TYPES, type GlobalListenerValue } from '@grevy/protocol';

const PATH = 'camunda.cluster.global-listeners.user-task';
const EVENT_TYPES: readonly string[] = ['all', ...TASK_LISTENER_EVENTS];
const NAMES = ['id', 'type', 'eventtypes', 'retries', 'afternonglobal', 'priority'];
const DEFAULTS = VALUE_TYPES.GLOBAL_LISTENER.value.create({ id: '', source: 'CONFIGURATION' });
const MAX_PRIORITY = 100;

export function configuredGlobalListeners(configuration: Configuration): {
  readonly listeners: readonly GlobalListenerValue[];
  readonly notices: readonly string[];
} {
  const listeners: GlobalListenerValue[] = [];
  const notices: string[] = [];
  for (const [index, entry] of Object.entries(configuration.tree(SETTINGS[PATH]))) {
    const warn = (problem: string) => void notices.push(`${PATH}.${index}: ${problem}.`);
    const listener = listenerOf(valuesOf(isTree(entry) ? entry : {}), warn);
    const problem = problemOf(listener, listeners);
    if (problem === undefined) listeners.push(listener);
    else warn(`the listener is ignored, because ${problem}`);
  }
  return { listeners, notices };
}

/**
 * Collects the values of a listener's entry by field name. Settings from environment variables are normalized, so that
 * `event.types.0` and `event.types.1` both become values of the field `event-types`.
 */
function valuesOf(entry: SettingTree): ReadonlyMap<string, readonly string[]> {
  const values = new Map<string, readonly string[]>();
  for (const [path, raw] of leavesOf(entry)) {
    const name = relaxed(path.replace(/\.\d+$/, '').replaceAll('.', ''));
    values.set(name, [...(values.get(name) ?? []), ...[raw].flat().map((text) => text.trim())]);
  }
  return values;
}

function listenerOf(
  values: ReadonlyMap<string, readonly string[]>,
  warn: (problem: string) => void,
): GlobalListenerValue {
  for (const name of values.keys()) if (!NAMES.includes(name)) warn(`the unknown name "${name}" is ignored`);
  const given = (values.get('eventtypes') ?? []).flatMap((text) => text.toLowerCase().split(/\s*,\s*/));
  for (const eventType of given)
    if (!EVENT_TYPES.includes(eventType)) warn(`the unknown event type "${eventType}" is ignored`);
  const text = (name: string) => values.get(name)?.[0];
  return {
    ...DEFAULTS,
    id: text('id') ?? '',
    type: text('type') ?? '',
    eventTypes: given.includes('all')
      ? ['all']
      : [...new Set(given)].filter((each) => EVENT_TYPES.includes(each)),
    retries: Number(text('retries') ?? DEFAULTS.retries),
    afterNonGlobal: text('afternonglobal')?.toLowerCase() === 'true',
    priority: Number(text('priority') ?? DEFAULTS.priority),
  };
}

function problemOf(
  { id, type, eventTypes, retries, priority }: GlobalListenerValue,
  earlier: readonly GlobalListenerValue[],
): string | undefined {
  if (id === '') return 'it has no id';
  if (earlier.some((other) => other.id === id)) return `another one has the id "${id}"`;
  if (type === '') return 'it has no type';
  if (eventTypes.length === 0) return 'it has no event types';
  if (!Number.isInteger(retries) || retries < 1 || retries >= 2 ** 31)
    return 'its retries are no positive integer';
  const isPriority = Number.isInteger(priority) && priority >= 0 && priority <= MAX_PRIORITY;
  return isPriority ? undefined : `its priority is no integer from 0 to ${MAX_PRIORITY}`;
}
