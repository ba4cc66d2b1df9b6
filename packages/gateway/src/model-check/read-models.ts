/** Reads a set of files as a single deployment would, but keeps whatever can still be learned from the rejected files. */
import type { ModelProblem } from '@grevy/bpmn';
import { readModelData, type Contract, type ModelData, type ModelSource } from '@grevy/bpmn/data-flow';
import {
  readEachResource,
  ResourceOverBudget,
  type DeployedResource,
  type ReadFile,
} from '@grevy/engine/deployment';
import type { FeelRuntime } from '@grevy/feel';
import { documentOf } from '../model-warnings/model-warnings.js';

export interface LocalFile {
  /** The file's path as the user gave it. */
  readonly path: string;
  /** The path with its extension in lower case. The extension determines the kind of resource. */
  readonly name: string;
  readonly content: Uint8Array;
}

export interface ReadModel extends LocalFile {
  /** The parsed resource. Undefined if the file would be rejected even on its own, not counting unresolved bindings. */
  readonly resource: DeployedResource | undefined;
  /**
   * The reasons why the file is rejected. Unresolved bindings are not included, because the check reports them separately, even
   * if other files are invalid.
   */
  readonly problems: readonly ModelProblem[];
  /** Whether the file exceeds the parsing budget. If so, its content must not be processed any further. */
  readonly isOverBudget: boolean;
}

/** The files of a deployment share its budget. Those of a project may be deployed in parts, so each has its own. */
export type FileSet = 'deployment' | 'project';

export function readModels(
  files: readonly LocalFile[],
  runtime: FeelRuntime,
  set: FileSet = 'deployment',
): readonly ReadModel[] {
  const read = (some: readonly LocalFile[]): readonly ReadFile[] =>
    readEachResource(
      some.map(({ name, content }) => ({ resourceName: name, resource: content })),
      { evaluation: { runtime }, allowsStraightThroughLoops: false, hasBudgetPerFile: set === 'project' },
    );
  const results = read(files);
  return files.map((file, index) => {
    // If there are too many files, reading stops early, and the last result has the error that says so. The files that were not
    // read get that error too.
    const { resource, rejection } = results[index] ?? results.at(-1) ?? {};
    if (resource !== undefined) return { ...file, resource, problems: [], isOverBudget: false };
    const isOverBudget = rejection instanceof ResourceOverBudget;
    // The rejected file is parsed again without the other files, so that its model can still be checked. That succeeds if its
    // only problem was that another file has the same ID.
    const alone = isOverBudget ? undefined : read([file])[0]?.resource;
    return { ...file, resource: alone, problems: rejection?.problems ?? [], isOverBudget };
  });
}

/** Builds the input of the data-flow analysis from the models, leaving out the files that cannot be parsed. */
export function modelDataOf(models: readonly ReadModel[], contract?: Contract): ModelData {
  return readModelData(
    models.flatMap((model) => sourceOf(model) ?? []),
    contract,
  );
}

export function sourceOf({ path: file, content, resource }: ReadModel): ModelSource | undefined {
  if (resource?.kind === 'form') return { file, kind: 'form', json: new TextDecoder().decode(content) };
  if (resource?.kind !== 'bpmn' && resource?.kind !== 'dmn') return undefined;
  const xml = documentOf(content);
  return xml && { ...resource, file, xml };
}
