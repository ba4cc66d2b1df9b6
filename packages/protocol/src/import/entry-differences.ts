/** Compares the entries that were imported with those that the engine reads back from its state (spec 37 §6). */
import { keyToText } from '../key.js';
import type { ImportEntry } from '../values/import-entries.js';
import { entryToObject } from './entry-json.js';

const PATHS = ['value.elementInstancePath', 'value.processDefinitionPath', 'value.callingElementPath'];
/** The field with an entry's creation time, which only the read model uses. */
const CREATED = 'createdMs';

/** The fields that the engine does not keep, or computes itself. */
const UNCOMPARED_FIELDS: Readonly<Record<ImportEntry['type'], readonly string[]>> = {
  ELEMENT_INSTANCE: [
    'childCount',
    'acceptsOnlyBoundaryEvents',
    'activeSequenceFlows',
    'value.loopCardinality',
    ...PATHS,
  ],
  WAITING_TOKENS: [],
  INPUT_COLLECTION: [],
  VARIABLE: [
    CREATED,
    'value.bpmnProcessId',
    'value.processDefinitionKey',
    'value.itemIndex',
    'value.basePosition',
  ],
  JOB: [CREATED, 'value.variables'],
  USER_TASK: [
    CREATED,
    'value.rootProcessInstanceKey',
    'changedValue.rootProcessInstanceKey',
    'value.action',
    'value.changedAttributes',
    'value.variables',
  ],
  INCIDENT: PATHS,
  TIMER: [CREATED],
  MESSAGE_SUBSCRIPTION: [CREATED, 'messageSideKey', 'value.subscriptionPartitionId', 'value.variables'],
  SIGNAL_SUBSCRIPTION: [CREATED],
  CONDITIONAL_SUBSCRIPTION: [CREATED, 'value.variableNames'],
  COMPENSATION_SUBSCRIPTION: [CREATED],
  EVENT_TRIGGER: [],
  PROCESS: [
    CREATED,
    'keepsSemantics',
    'value.checksum',
    'value.semanticsLevel',
    'value.runsUserTasksAsJobs',
    'value.keepsZeroSeconds',
    'startTimers.createdMs',
  ],
  DECISION_REQUIREMENTS: [CREATED, 'value.checksum', 'decisions.duplicate'],
  FORM: [CREATED, 'value.checksum'],
  RESOURCE: [CREATED, 'value.checksum'],
  DELETED_VERSION: [],
  BUFFERED_MESSAGE: [CREATED],
  START_LOCK: [],
};

/** Returns a name that identifies the entry within an installation, such as `JOB 2251799813685255`. */
export function entryName(entry: ImportEntry): string {
  return `${entry.type} ${identityOf(entry)}`;
}

function identityOf({ type, value }: ImportEntry): string {
  switch (type) {
    case 'WAITING_TOKENS':
      return `${keyToText(value.scopeKey)} ${value.sequenceFlowId}`;
    case 'INPUT_COLLECTION':
      return keyToText(value.scopeKey);
    case 'PROCESS':
      return keyToText(value.value.processDefinitionKey);
    case 'DECISION_REQUIREMENTS':
      return keyToText(value.value.decisionRequirementsKey);
    case 'FORM':
      return keyToText(value.value.formKey);
    case 'RESOURCE':
      return keyToText(value.value.resourceKey);
    case 'DELETED_VERSION':
      return `${value.resourceType} ${value.tenantId} ${value.id}`;
    case 'START_LOCK':
      return keyToText(value.processInstanceKey);
    default:
      return keyToText(value.key);
  }
}

/** One sentence for each entry that is missing, unexpected or different. The order of the entries does not matter. */
export function entryDifferences(imported: readonly ImportEntry[], stored: readonly ImportEntry[]): string[] {
  const unmatched = new Map(stored.map((entry) => [entryName(entry), entry]));
  const differences: string[] = [];
  for (const entry of imported) {
    const name = entryName(entry);
    const other = unmatched.get(name);
    unmatched.delete(name);
    const paths =
      other && differingPaths(entryToObject(entry), entryToObject(other), '', UNCOMPARED_FIELDS[entry.type]);
    if (paths === undefined) differences.push(`${name} is missing`);
    else if (paths.length > 0) differences.push(`${name} differs in ${[...new Set(paths)].join(', ')}`);
  }
  for (const [name, { type }] of unmatched) {
    // An input collection that only the engine has is not reported, because the import computes it if the source system had not
    // stored it.
    if (type !== 'INPUT_COLLECTION') differences.push(`${name} is unexpected`);
  }
  return differences;
}

/** Returns the paths at which two values differ. The items of a list are reported under the path of the list. */
function differingPaths(one: unknown, other: unknown, path: string, uncompared: readonly string[]): string[] {
  if (one === other || uncompared.includes(path)) return [];
  if (!isComposite(one) || !isComposite(other)) return [path];
  return Object.keys({ ...one, ...other }).flatMap((name) => {
    const inner = Array.isArray(one) ? path : path === '' ? name : `${path}.${name}`;
    return differingPaths(one[name], other[name], inner, uncompared);
  });
}

function isComposite(json: unknown): json is Readonly<Record<string, unknown>> {
  return typeof json === 'object' && json !== null;
}
