/** Which files a preview may read: the models below the given paths, and the sample files beside them. */
import type { PreviewKind } from '@grevy/api/preview';
import { findModelFiles } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import { realpath } from 'node:fs/promises';
import { dirname, extname, sep } from 'node:path';
import { distinctPaths } from '../check/check-files.js';

const KINDS: readonly PreviewKind[] = ['form', 'bpmn', 'dmn'];

export interface FoundFiles {
  /** The paths of the models. They include RPA scripts, which are checked but not shown. */
  readonly models: readonly string[];
  readonly samples: readonly string[];
  readonly problems: readonly string[];
}

export function kindOf(path: string): PreviewKind | undefined {
  return KINDS.find((kind) => extname(path).toLowerCase() === `.${kind}`);
}

export function samplePathOf(model: string): string {
  return `${model.slice(0, -extname(model).length)}.sample.json`;
}

/**
 * Finds the files below the paths. A folder may be empty or missing for a while, so that is returned as a problem instead of
 * thrown.
 */
export async function findPreviewFiles(paths: readonly string[]): Promise<FoundFiles> {
  const problems: string[] = [];
  const found: string[] = [];
  for (const path of paths) {
    try {
      if ((await targetOf(path)) === undefined) problems.push(`There is no file or folder ${path}`);
      else found.push(...(await findModelFiles(path)));
    } catch (error) {
      problems.push(messageOf(error));
    }
  }
  const roots = (await Promise.all(paths.map(targetOf))).filter((root) => root !== undefined);
  const existing = async (files: readonly string[], allowed: readonly string[]): Promise<string[]> => {
    const kept: string[] = [];
    for (const file of files) {
      const target = await targetOf(file);
      if (target === undefined) continue;
      if (allowed.some((root) => isWithin(target, root))) kept.push(file);
      else
        problems.push(`${file} is not shown, because it is a link to a file outside of ${paths.join(', ')}`);
    }
    return kept;
  };
  const models = await existing(distinctPaths(found), roots);
  const samples: string[] = [];
  for (const sample of new Set(models.map(samplePathOf))) {
    const folder = await targetOf(dirname(sample));
    samples.push(...(await existing([sample], [...roots, ...(folder === undefined ? [] : [folder])])));
  }
  return { models, samples, problems };
}

/** Returns the real path of a file with links resolved, or undefined if the file does not exist. */
function targetOf(path: string): Promise<string | undefined> {
  return realpath(path).catch(() => undefined);
}

function isWithin(path: string, root: string): boolean {
  return path === root || path.startsWith(root.endsWith(sep) ? root : root + sep);
}
