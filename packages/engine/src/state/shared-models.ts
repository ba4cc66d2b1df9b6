/**
 * Shares executable models among the engines of a thread, because a broker's partitions have the same deployments, and a
 * restarted replica needs the same models again. Models are immutable, and are garbage-collected when no engine uses them.
 */
import { readDeployedBpmn, type ExecutableProcess } from '@grevy/bpmn';
import type { ValueOf } from '@grevy/protocol';
import { invariant } from '../failure.js';

interface SharedModel {
  readonly resource: Uint8Array;
  readonly process: WeakRef<ExecutableProcess>;
}

/** The shared models, by process id, semantics and checksum. */
const models = new Map<string, SharedModel>();

const unused = new FinalizationRegistry((name: string) => {
  if (models.get(name)?.process.deref() === undefined) models.delete(name);
});

/**
 * Returns the shared model of a deployed process, and parses it if necessary.
 * @throws {InvariantError} if its resource can no longer be read
 */
export function sharedModel(definition: ValueOf<'PROCESS'>): ExecutableProcess {
  const { bpmnProcessId, resource, checksum, semanticsLevel, runsUserTasksAsJobs } = definition;
  const name = `${bpmnProcessId} ${semanticsLevel} ${runsUserTasksAsJobs} ${checksum.join()}`;
  const known = models.get(name);
  const used = known?.process.deref();
  // The bytes are compared too, because a user could craft two different resources that have the same checksum.
  if (known !== undefined && used !== undefined && areEqual(known.resource, resource)) return used;
  const process = read(definition);
  models.set(name, { resource, process: new WeakRef(process) });
  unused.register(process, name);
  return process;
}

function read({
  resourceName: name,
  resource,
  bpmnProcessId,
  semanticsLevel,
  runsUserTasksAsJobs,
}: ValueOf<'PROCESS'>): ExecutableProcess {
  const result = readDeployedBpmn({ name, bytes: resource }, semanticsLevel, runsUserTasksAsJobs);
  invariant(result.ok, `Expected the deployed resource '${name}' to be readable`);
  const process = result.processes.find(({ id }) => id === bpmnProcessId);
  invariant(process !== undefined, `Expected '${name}' to hold process '${bpmnProcessId}'`);
  return process;
}

function areEqual(one: Uint8Array, other: Uint8Array): boolean {
  return one.length === other.length && one.every((byte, index) => byte === other[index]);
}
