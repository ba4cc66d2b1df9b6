/** One resource of a deployment, read and checked but not yet written (spec 14 §2.1). */
import type {
  ExecutableProcess,
  ModelProblem,
  ModelRejection,
  ReadBpmnOptions,
  ReadMeter,
  Semantics,
} from '@grevy/bpmn';
import type { DmnModel } from '@grevy/dmn';
import type { Key } from '@grevy/protocol';
import { isSameChecksum } from '../../state/process-definition.js';

export interface ResourceFile {
  readonly resourceName: string;
  readonly resource: Uint8Array;
  /** MD5 of the bytes. */
  readonly checksum: Uint8Array;
}

export interface BpmnResource extends ResourceFile {
  readonly kind: 'bpmn';
  /** The executable processes of the file, in document order. */
  readonly processes: readonly ExecutableProcess[];
  readonly semantics: Semantics;
  readonly computesTimes: boolean;
}

export interface DmnResource extends ResourceFile {
  readonly kind: 'dmn';
  readonly model: DmnModel;
  readonly computesTimes: boolean;
}

/** A form, an RPA script or a generic file. Records call the last two kinds a "resource". */
export interface NamedResource extends ResourceFile {
  readonly kind: 'form' | 'resource';
  readonly id: string;
  /** The version tag of the file, or an empty string if it has none. */
  readonly versionTag: string;
}

export type DeployedResource = BpmnResource | DmnResource | NamedResource;

/** The tenant and the deployment key, which all new versions of one deployment share. */
export interface NewVersions {
  readonly tenantId: string;
  readonly deploymentKey: Key;
}

/**
 * Whether a deployed resource came from the same bytes under the same file name (spec 14 §3). The folders in a name do not
 * count: clients send the path that they were given, which differs from one checkout to the next.
 */
export function isSameFile(file: DeployedResource, resourceName: string, checksum: Uint8Array): boolean {
  return (
    fileNameOf(file.resourceName) === fileNameOf(resourceName) && isSameChecksum(file.checksum, checksum)
  );
}

function fileNameOf(path: string): string {
  return path.slice(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
}

/**
 * The reason why a resource is rejected, both as a block of the rejection text and as a list of problems with their locations.
 */
export class RejectedResource implements ModelRejection {
  constructor(
    readonly block: string,
    readonly problems: readonly ModelProblem[] = [{ message: block }],
  ) {}
}

/** A resource that was not read to its end, because it or its deployment exceeded the read budget (ADR 185). */
export class ResourceOverBudget extends RejectedResource {
  constructor(resourceName: string, message: string) {
    super(`'${resourceName}': ${message}`, [{ message }]);
  }
}

/** The context in which one resource of a deployment is read. */
export interface ReadContext {
  /** The options for evaluating the expressions of start events. */
  readonly evaluation: ReadBpmnOptions;
  readonly meter: ReadMeter;
  /** Does a part of the reading, or takes its result from the cache of files. The key names all else that it depends on. */
  readonly cached: <Result>(key: readonly unknown[], read: () => Result) => Result;
  /** The files of this deployment that have already been accepted, before the current file. */
  readonly earlier: readonly DeployedResource[];
  /** Whether processes that would run in circles without ever waiting are accepted (spec 10 §7.6). */
  readonly allowsStraightThroughLoops: boolean;
}
