/** Reads model files and checks them as one deployment, for `grevy check` and `grevy preview`. */
import { readModelFiles } from '@grevy/client';
import { checkModels } from '@grevy/gateway/model-check/check-models';
import type { CheckedFile } from '@grevy/gateway/model-check/finding';
import type { LocalFile } from '@grevy/gateway/model-check/read-models';
import { checkReport, type CheckReport } from '@grevy/gateway/model-check/report';
import { inPlainWords } from '@grevy/api/plain-words';
import { resolve } from 'node:path';
import { feelRuntime } from '../feel/feel-runtime.js';
import { reportOf } from '../terminal/failure.js';

export interface CheckedFiles {
  /** Those that could be read. */
  readonly files: readonly LocalFile[];
  readonly report: CheckReport;
}

/** A file that is named twice, as in `grevy check . order.bpmn`, is no duplicate of itself. */
export function distinctPaths(paths: readonly string[]): readonly string[] {
  return [...new Map(paths.map((path) => [resolve(path), path])).values()];
}

export async function checkFiles(paths: readonly string[]): Promise<CheckedFiles> {
  const files: LocalFile[] = [];
  const unreadable: CheckedFile[] = [];
  for (const path of distinctPaths(paths)) {
    try {
      for (const file of await readModelFiles(path)) files.push({ ...file, path });
    } catch (error) {
      const message = inPlainWords(reportOf(error).message);
      unreadable.push({ file: path, findings: [{ kind: 'unreadable', message }] });
    }
  }
  return { files, report: checkReport([...checkModels(files, feelRuntime(undefined)), ...unreadable]) };
}
