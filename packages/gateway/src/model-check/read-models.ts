/** Reads files as one deployment of them all would, and keeps what can be learnt of those that it rejects. */
import type { ModelProblem } from '@grevy/bpmn';
import { readModelData, type Contract, type ModelData, type ModelSource } from '@grevy/bpmn/data-flow';
import {
  readEachResource,
  ResourceOverBudget,
  type DeployedResource,
  type ReadFile,
} from '@grevy/engine/deployment';
import type { FeelRuntime } from '@grevy/feel';
import { parseXml } from '@grevy/xml';

export interface LocalFile {
  /** As the user has named it. */
  readonly path: string;
  /** The path with its ending in lower case, which tells the kind of resource. */
  readonly name: string;
  readonly content: Uint8Array;
}

export interface ReadModel extends LocalFile {
  /** Undefined if the file would also be rejected alone, apart from its bindings. */
  readonly resource: DeployedResource | undefined;
  /** Without those of bindings: a deployment looks at these only when all files can be read, a check always. */
  readonly problems: readonly ModelProblem[];
  /** Then nothing else may be done with its content. */
  readonly isOverBudget: boolean;
}

export function readModels(files: readonly LocalFile[], runtime: FeelRuntime): readonly ReadModel[] {
  const read = (some: readonly LocalFile[]): readonly ReadFile[] =>
    readEachResource(
      some.map(({ name, content }) => ({ resourceName: name, resource: content })),
      { evaluation: { runtime }, allowsStraightThroughLoops: false },
    );
  const results = read(files);
  return files.map((file, index) => {
    // Of too many files, the last result says so.
    const { resource, rejection } = results[index] ?? results.at(-1) ?? {};
    if (resource !== undefined) return { ...file, resource, problems: [], isOverBudget: false };
    const isOverBudget = rejection instanceof ResourceOverBudget;
    // A file that only shares an id with another one can be read alone.
    const alone = isOverBudget ? undefined : read([file])[0]?.resource;
    return { ...file, resource: alone, problems: rejection?.problems ?? [], isOverBudget };
  });
}

/** Files that cannot be read alone are left out. */
export function modelDataOf(models: readonly ReadModel[], contract?: Contract): ModelData {
  return readModelData(
    models.flatMap((model) => sourceOf(model) ?? []),
    contract,
  );
}

export function sourceOf({ path: file, content, resource }: ReadModel): ModelSource | undefined {
  if (resource?.kind === 'form') return { file, kind: 'form', json: new TextDecoder().decode(content) };
  if (resource?.kind !== 'bpmn' && resource?.kind !== 'dmn') return undefined;
  const parsed = parseXml(content);
  return parsed.ok ? { ...resource, file, xml: parsed.document } : undefined;
}
