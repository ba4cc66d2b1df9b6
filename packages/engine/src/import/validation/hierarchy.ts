/** A hierarchy while it is validated: its element instances, and what each of them has. */
import type { ExecutableProcess, FlowNode } from '@grevy/bpmn';
import type { EntryOf, ImportedElementInstance, InstanceEntry, Key } from '@grevy/protocol';
import type { EngineEnvironment } from '../../kernel/environment.js';
import { MAX_KEPT_CHARACTERS } from '../../limits.js';
import type { EngineState } from '../../state/engine-state.js';
import type { FindingKind, Findings } from '../findings.js';
import { keyViolation } from './source-values.js';

/**
 * An element instance whose position in the model has been checked. Later rules add its job, user task, incident and other
 * entries.
 */
export interface Node {
  readonly entry: ImportedElementInstance;
  readonly process: ExecutableProcess;
  readonly element: ExecutableProcess | FlowNode;
  /** The depth in the call hierarchy, which is 1 within the root instance. */
  readonly callDepth: number;
  readonly children: Node[];
  /** The process instance that a call activity has started. */
  called?: Node;
  job?: EntryOf<'JOB'>;
  userTask?: EntryOf<'USER_TASK'>;
  inputCollection?: EntryOf<'INPUT_COLLECTION'>;
  incident?: EntryOf<'INCIDENT'>;
  jobIncident?: EntryOf<'INCIDENT'>;
  /** Whether the element instance is a throw event that waits for compensation handlers. */
  isCompensating?: true;
  /** The number of waiting tokens, by sequence flow id. */
  tokens?: Map<string, number>;
  subscribedEventIds?: Set<string>;
  triggeredElementIds?: Set<string>;
}

/**
 * The fields by which an imported job, subscription or similar entry names its process instance and definition. Each kind of
 * entry has only some of them.
 */
export type OwnerFields = Partial<
  Pick<
    ImportedElementInstance['value'],
    'processInstanceKey' | 'processDefinitionKey' | 'bpmnProcessId' | 'tenantId'
  >
>;

const OWNER_FIELDS = ['processInstanceKey', 'processDefinitionKey', 'bpmnProcessId', 'tenantId'] as const;

export class Hierarchy {
  readonly nodes = new Map<Key, Node>();
  readonly #keys = new Set<Key>();
  readonly #names = new Set<string>();

  constructor(
    readonly state: EngineState,
    readonly environment: EngineEnvironment,
    readonly rootKey: Key,
    readonly entries: readonly InstanceEntry[],
    readonly findings: Findings,
  ) {}

  /** Reports a finding about an element instance. */
  report(kind: FindingKind, { key, value }: ImportedElementInstance, problem: string): void {
    this.findings.add(
      kind,
      `The instance of '${value.elementId.slice(0, MAX_KEPT_CHARACTERS)}' with key`,
      key,
      problem,
    );
  }

  /**
   * Reserves a key, and returns whether it is valid and unused in both this hierarchy and the state. If not, it adds a finding.
   */
  claimKey(subject: string, key: Key, isInState: boolean): boolean {
    const violation = keyViolation(this.state, key, this.environment.partitionId);
    const isTaken = isInState || this.#keys.has(key);
    this.#keys.add(key);
    if (violation !== undefined) this.findings.add('invalid-key', subject, key, violation);
    else if (isTaken) this.findings.add('key-taken', subject, key, 'has a key that is already in use');
    return violation === undefined && !isTaken;
  }

  /** Reserves a name in an element instance, and returns whether no other entry of this type has it. */
  claimName(type: InstanceEntry['type'], scopeKey: Key, name: string): boolean {
    const count = this.#names.size;
    return this.#names.add(`${type} ${scopeKey} ${name}`).size > count;
  }

  /**
   * Returns the element instance that owns an entry. If the owner is not in the hierarchy, it adds a finding and returns
   * undefined.
   */
  ownerOf(subject: string, key: Key, ownerKey: Key, named: OwnerFields): Node | undefined {
    const node = this.nodes.get(ownerKey);
    if (node === undefined) {
      this.findings.add(
        'inconsistent-entry',
        subject,
        key,
        'belongs to an element instance that is not in the hierarchy',
      );
      return undefined;
    }
    const differing = differingOwnerField(named, node.entry.value);
    if (differing === undefined) return node;
    this.findings.add(
      'inconsistent-entry',
      subject,
      key,
      `has another ${differing} than its element instance`,
    );
    return undefined;
  }
}

export function differingOwnerField(named: OwnerFields, owner: OwnerFields): string | undefined {
  return OWNER_FIELDS.find((name) => named[name] !== undefined && named[name] !== owner[name]);
}

export function isContainer({ elementType }: ExecutableProcess | FlowNode): boolean {
  return (
    elementType === 'PROCESS' ||
    elementType === 'SUB_PROCESS' ||
    elementType === 'EVENT_SUB_PROCESS' ||
    elementType === 'AD_HOC_SUB_PROCESS' ||
    elementType === 'AD_HOC_SUB_PROCESS_INNER_INSTANCE' ||
    elementType === 'MULTI_INSTANCE_BODY'
  );
}
