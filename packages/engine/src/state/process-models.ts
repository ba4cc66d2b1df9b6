/**
 * A cache of the executable models of deployed processes. A model is parsed from its stored resource when first needed. It is
 * dropped when its version is deleted, or when that version is outdated and has no instances.
 */
import type { ExecutableProcess, FlowNode } from '@grevy/bpmn';
import { type Key, NO_BYTES, NO_KEY, VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import { invariant, InvariantError } from '../failure.js';
import { sharedModel } from './shared-models.js';

export class ProcessModels {
  readonly #byKey = new Map<Key, ExecutableProcess>();
  /** The most recently used model, because each step of an instance looks up the same model several times. */
  #recent: { readonly key: Key; readonly process: ExecutableProcess } | undefined;

  constructor(private readonly resourceOf: (key: Key) => ValueOf<'PROCESS'> | undefined) {}

  /** Caches a model that a deployment has just read, so that it is not parsed again. */
  remember(key: Key, process: ExecutableProcess): void {
    this.#byKey.set(key, process);
    this.#recent = undefined;
  }

  has(key: Key): boolean {
    return this.#byKey.has(key);
  }

  forget(key: Key): void {
    this.#byKey.delete(key);
    this.#recent = undefined;
  }

  get(key: Key): ExecutableProcess {
    if (this.#recent?.key !== key) this.#recent = { key, process: this.#byKey.get(key) ?? this.#read(key) };
    return this.#recent.process;
  }

  #read(key: Key): ExecutableProcess {
    const definition = this.resourceOf(key);
    invariant(definition !== undefined, `Expected process definition ${key} to be deployed`);
    const process = sharedModel(definition);
    this.#byKey.set(key, process);
    return process;
  }
}

/**
 * Returns the model element of a PROCESS_INSTANCE record. A multi-instance activity and its body share an id, so the record's
 * element type decides between them.
 */
export function elementOfRecord(
  process: ExecutableProcess,
  value: ValueOf<'PROCESS_INSTANCE'>,
): ExecutableProcess | FlowNode {
  if (value.bpmnElementType === 'PROCESS') return process;
  const element = process.elementsById.get(value.elementId);
  if (element === undefined || element.elementType === 'SEQUENCE_FLOW') {
    throw new InvariantError(`Expected process '${process.id}' to have an element '${value.elementId}'`);
  }
  if (element.elementType === 'MULTI_INSTANCE_BODY' && value.bpmnElementType !== 'MULTI_INSTANCE_BODY') {
    return element.innerActivity;
  }
  return element;
}

const PLACEHOLDER_XML =
  '<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="urn:grevy">' +
  '<process id="deleted" isExecutable="true"><startEvent id="start"/></process></definitions>';

let placeholder: ExecutableProcess | undefined;

/**
 * Returns a minimal model for a banned instance whose process definition has been deleted. It stands in for the process and for
 * each of its elements, so that the instance can still be terminated.
 */
export function placeholderModel(): ExecutableProcess {
  placeholder ??= sharedModel(
    VALUE_TYPES.PROCESS.value.create({
      bpmnProcessId: 'deleted',
      version: 0,
      processDefinitionKey: NO_KEY,
      resourceName: 'deleted.bpmn',
      checksum: NO_BYTES,
      resource: Uint8Array.from(PLACEHOLDER_XML, (character) => character.charCodeAt(0)),
    }),
  );
  return placeholder;
}
