/** Reads the models and their contract, for the commands that generate a file from them. */
import type { ModelData } from '@grevy/bpmn/data-flow';
import { findModelFiles, readModelFiles } from '@grevy/client';
import { readContract } from '@grevy/gateway/model-check/contract/read-contract';
import { modelDataOf, readModels, type LocalFile } from '@grevy/gateway/model-check/read-models';
import { feelRuntime } from '../feel/feel-runtime.js';
import { CommandFailure } from '../terminal/failure.js';
import { checkFiles, distinctPaths } from './check-files.js';
import { orDefaultFolder } from './default-folder.js';
import { formatFinding } from './report.js';
import { joinLines } from '../terminal/format-text.js';

/**
 * Reads the models at the given paths together with their contract.
 * @param consequence the beginning of the error message, which continues with ", because the models have errors"
 * @throws CommandFailure if a model would be rejected, or the contract cannot be read
 */
export async function readProject(given: readonly string[], consequence: string): Promise<ModelData> {
  const paths = distinctPaths(await findModelFiles(...(await orDefaultFolder(given)))).toSorted();
  const files: LocalFile[] = [];
  for (const path of paths) for (const file of await readModelFiles(path)) files.push({ ...file, path });
  return projectOf(files, consequence);
}

/** Works like `readProject` for files that have been read, in the order of their paths. */
export async function projectOf(files: readonly LocalFile[], consequence: string): Promise<ModelData> {
  const paths = files.map(({ path }) => path);
  const models = readModels(files, feelRuntime(undefined), 'project');
  const { contract, problems } = await readContract(paths);
  if (
    problems.length > 0 ||
    models.some((model) => model.resource === undefined || model.problems.length > 0)
  ) {
    const errors = (await checkFiles(paths, 'project')).report.findings.filter(
      ({ severity }) => severity === 'error',
    );
    throw new CommandFailure(
      joinLines([`${consequence}, because the models have errors:`, ...errors.map(formatFinding)]),
    );
  }
  return modelDataOf(models, contract);
}
