/** Reads model files and checks them as one deployment, for `grevy check` and `grevy preview`. */
import { readModelFiles } from '@grevy/client';
import { checkModels } from '@grevy/gateway/model-check/check-models';
import {
  contractFileOf,
  readContract,
  type ReadContract,
} from '@grevy/gateway/model-check/contract/read-contract';
import type { CheckedFile } from '@grevy/gateway/model-check/finding';
import type { FileSet, LocalFile } from '@grevy/gateway/model-check/read-models';
import { checkReport, type CheckReport } from '@grevy/gateway/model-check/report';
import { inPlainWords } from '@grevy/api/plain-words';
import { resolve } from 'node:path';
import { feelRuntime } from '../feel/feel-runtime.js';
import { reportOf } from '../terminal/failure.js';

export interface CheckedFiles {
  /** The files that could be read. */
  readonly files: readonly LocalFile[];
  readonly report: CheckReport;
}

/**
 * Removes repeated paths, so that a file that is named twice, as in `grevy check . order.bpmn`, is not reported as a duplicate.
 */
export function distinctPaths(paths: readonly string[]): readonly string[] {
  return [...new Map(paths.map((path) => [resolve(path), path])).values()];
}

/** Removes the contract file from the paths, because a pattern such as `grevy check models/*` matches that file too. */
function withoutContract(paths: readonly string[], contract: ReadContract): readonly string[] {
  const file = contractFileOf(contract);
  return distinctPaths(paths).filter((path) => file === undefined || resolve(path) !== resolve(file));
}

export async function checkFiles(
  paths: readonly string[],
  set: FileSet = 'deployment',
): Promise<CheckedFiles> {
  const files: LocalFile[] = [];
  const unreadable: CheckedFile[] = [];
  const contract = await readContract(paths);
  for (const path of withoutContract(paths, contract)) {
    try {
      for (const file of await readModelFiles(path)) files.push({ ...file, path });
    } catch (error) {
      const message = inPlainWords(reportOf(error).message);
      unreadable.push({ file: path, findings: [{ kind: 'unreadable', message }] });
    }
  }
  const checked = checkModels(files, feelRuntime(undefined), contract, set);
  return { files, report: checkReport([...checked, ...unreadable]) };
}
