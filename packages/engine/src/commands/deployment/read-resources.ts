/** Reads and checks every resource of a deployment; any error rejects the whole of it (spec 10 §7.1, spec 14 §2.1). */
import { md5 } from '@noble/hashes/legacy.js';
import { modelKindOf, type ReadBpmnOptions } from '@grevy/bpmn';
import { resultsOf } from '@grevy/protocol/file-cache';
import type { ValueOf } from '@grevy/protocol';
import type { EngineEnvironment } from '../../kernel/environment.js';
import {
  RejectedResource,
  ResourceOverBudget,
  type DeployedResource,
  type ReadContext,
  type ResourceFile,
} from './deployed-resource.js';
import { missingBindingTargets } from './deployment-bindings.js';
import { readBpmnResource } from './read-bpmn-resource.js';
import { BudgetExceededError, ReadBudget, type ReadLimits } from './read-budget.js';
import { readDmnResource } from './read-dmn-resource.js';
import { readGenericResource } from './read-generic-resource.js';
import { readJsonResource } from './read-json-resource.js';

export type ReadResources =
  | { readonly ok: true; readonly resources: readonly DeployedResource[] }
  | {
      readonly ok: false;
      readonly reason: string;
      /** The resources that could be read. */
      readonly accepted: readonly DeployedResource[];
    };

export function readResources(
  deployment: ValueOf<'DEPLOYMENT'>,
  evaluation: ReadBpmnOptions,
  { allowsStraightThroughLoops = false, runsUserTasksAsJobs }: EngineEnvironment,
): ReadResources {
  if (deployment.resources.length === 0) {
    return {
      ok: false,
      reason: 'Expected to deploy at least one resource, but none given',
      accepted: [],
    };
  }
  const files = readEachResource(deployment.resources, {
    evaluation: { ...evaluation, runsUserTasksAsJobs },
    allowsStraightThroughLoops,
  });
  const accepted = files.flatMap(({ resource }) => resource ?? []);
  const reason = rejectionReasonOf(files);
  return reason === undefined ? { ok: true, resources: accepted } : { ok: false, reason, accepted };
}

/** Joins the errors of all rejected files into one rejection reason. Returns undefined if no file is rejected. */
export function rejectionReasonOf(files: readonly ReadFile[]): string | undefined {
  const blocks = files.flatMap(({ rejection }) => rejection?.block ?? []);
  const introduction = 'Expected to deploy new resources, but encountered the following errors:';
  return blocks.length === 0 ? undefined : [introduction, ...blocks].join('\n');
}

/**
 * The outcome of reading one file. Both fields are set if the file is valid, but links to a form, decision or process that the
 * deployment lacks.
 */
export interface ReadFile {
  readonly resource?: DeployedResource;
  readonly rejection?: RejectedResource | undefined;
}

export interface ReadOptions extends Omit<ReadContext, 'earlier' | 'meter' | 'cached'> {
  /** Overrides the default limits, `READ_BUDGET`. */
  readonly limits?: ReadLimits | undefined;
  /** Whether each file has the budget of a deployment to itself, because the files need not be deployed together. */
  readonly hasBudgetPerFile?: boolean;
}

/**
 * Reads the files in order. If there are too many, the result ends with the first excess file. This needs no state, so it can
 * also run outside an engine (ADR 185).
 */
export function readEachResource(
  files: ValueOf<'DEPLOYMENT'>['resources'],
  { limits, hasBudgetPerFile = false, ...options }: ReadOptions,
): readonly ReadFile[] {
  const earlier: DeployedResource[] = [];
  const totalBytes = files.reduce((sum, { resource }) => sum + resource.length, 0);
  const shared = hasBudgetPerFile ? undefined : new ReadBudget(totalBytes, limits);
  const results = files
    .slice(0, (shared?.maxFiles ?? Infinity) + 1)
    .map(({ resourceName, resource }): ReadFile => {
      const meter = shared ?? new ReadBudget(resource.length, limits);
      const known = resultsOf(resource);
      const cached: ReadContext['cached'] = (key, read) => meter.cached(known, JSON.stringify(key), read);
      try {
        meter.beginFile(resource.length);
        const checksum = known('checksum', () => md5(resource)).slice();
        const read = readResource(
          { resourceName, resource, checksum },
          { ...options, earlier, meter, cached },
        );
        if (read instanceof RejectedResource) return { rejection: read };
        earlier.push(read);
        return { resource: read };
      } catch (error) {
        if (!(error instanceof BudgetExceededError)) throw error;
        return { rejection: new ResourceOverBudget(resourceName, error.message) };
      }
    });
  // Models with the binding `deployment` must find their forms, decisions and processes in this deployment. Skip that check if
  // any file was rejected, because the missing target could be in that file.
  if (earlier.length < files.length) return results;
  const rejections = missingBindingTargets(earlier);
  return earlier.map((resource) => ({ resource, rejection: rejections.get(resource) }));
}

/** Reads a resource according to its file extension, which is case-sensitive. */
function readResource(file: ResourceFile, context: ReadContext): DeployedResource | RejectedResource {
  const { resourceName } = file;
  if (
    resourceName.endsWith('.bpmn') ||
    (resourceName.endsWith('.xml') && modelKindOf(file.resource) === 'bpmn')
  )
    return readBpmnResource(file, context);
  if (resourceName.endsWith('.dmn')) return readDmnResource(file, context);
  if (resourceName.endsWith('.form')) return readJsonResource('form', file, context);
  if (resourceName.endsWith('.rpa')) return readJsonResource('resource', file, context);
  return readGenericResource(file, context);
}
