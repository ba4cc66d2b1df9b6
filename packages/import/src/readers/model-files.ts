/** The BPMN, DMN, form and RPA files of `--models`, by the ids that they define. */
import { readdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { ReferenceKind } from '@grevy/bpmn';
import { type DeployedResource, readEachResource, type ReadFile, targetsIn } from '@grevy/engine/deployment';
import { reasonOf } from '../records/record-files.js';
import { UnreadableSource } from '../records/record-source.js';
import type { NamedVersion } from './deployed-resources.js';
import { feelRuntimeAt } from './feel-runtime.js';

type Wanted = Pick<NamedVersion, 'kind' | 'id' | 'versionTag' | 'checksum'>;
type Candidate = Omit<Wanted, 'checksum'> & { readonly path: string; readonly file: DeployedResource };

export class ModelFiles {
  /** The reasons why files were skipped. They do not stop the reading, because a project may contain drafts. */
  readonly rejections: string[] = [];
  readonly #byId: ReadonlyMap<string, readonly Candidate[]>;

  /**
   * Parses the model files, and indexes them by the ids that they define.
   * @param contents the content of each file, by path
   */
  constructor(contents: ReadonlyMap<string, Uint8Array> = new Map()) {
    const candidates = [...contents].flatMap(([path, resource]) => {
      const { resource: file, rejection } = readAlone(basename(path), resource);
      if (file !== undefined) return targetsIn(file).map((target) => ({ ...target, path, file }));
      this.rejections.push(`${path} is left out: ${rejection?.problems[0]?.message}`);
      return [];
    });
    this.#byId = Map.groupBy(candidates, ({ kind, id }) => `${kind} ${id}`);
  }

  /**
   * Reads all model files in a folder.
   * @throws UnreadableSource if the folder cannot be read or has no model
   */
  static async inFolder(folder: string): Promise<ModelFiles> {
    const contents = new Map<string, Uint8Array>();
    try {
      for await (const path of pathsIn(folder)) contents.set(path, await readFile(path));
    } catch (cause) {
      throw new UnreadableSource(`The models in ${folder} cannot be read: ${reasonOf(cause)}.`, { cause });
    }
    if (contents.size === 0) throw new UnreadableSource(`${folder} has no .bpmn, .dmn, .form or .rpa file.`);
    return new ModelFiles(contents);
  }

  get isEmpty(): boolean {
    return this.#byId.size === 0;
  }

  idsOf(kind: ReferenceKind): readonly string[] {
    return [...this.#byId.values()].flatMap(([first]) => (first?.kind === kind ? [first.id] : []));
  }

  hasExactly(wanted: Wanted): boolean {
    return this.#candidates(wanted).some(({ file }) => hasChecksum(file, wanted.checksum));
  }

  /**
   * Finds the file that defines the wanted resource.
   * @throws UnreadableSource if neither a checksum nor a version tag decides between different files
   */
  find(wanted: Wanted): DeployedResource | undefined {
    const candidates = this.#candidates(wanted);
    const [first] = candidates;
    const exact = candidates.find(({ file }) => hasChecksum(file, wanted.checksum));
    if (first === undefined || exact !== undefined) return exact?.file;
    const other = candidates.find(({ file }) => !hasChecksum(file, first.file.checksum));
    if (other === undefined) return first.file;
    throw new UnreadableSource(
      `${first.path} and ${other.path} both have the ${wanted.kind} '${wanted.id}'. Keep only the deployed one in the folder of --models.`,
    );
  }

  #candidates({ kind, id, versionTag }: Wanted): readonly Candidate[] {
    return (this.#byId.get(`${kind} ${id}`) ?? []).filter(
      (each) => versionTag === '' || each.versionTag === versionTag,
    );
  }
}

function readAlone(resourceName: string, resource: Uint8Array): ReadFile {
  const options = {
    evaluation: { runtime: feelRuntimeAt(0), isStored: true },
    allowsStraightThroughLoops: true,
  };
  return readEachResource([{ resourceName, resource }], options)[0] ?? {};
}

/** Returns the ids and version tags that a file defines, or an empty list if the file cannot be deployed. */
export function targetsInFile(resourceName: string, resource: Uint8Array): ReturnType<typeof targetsIn> {
  const file = readAlone(resourceName, resource).resource;
  return file === undefined ? [] : targetsIn(file);
}

export function hasChecksum(file: DeployedResource, checksum: Uint8Array): boolean {
  return Buffer.compare(file.checksum, checksum) === 0;
}

async function* pathsIn(folder: string): AsyncGenerator<string, void> {
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    if (entry.name.startsWith('.') || entry.name === 'node_modules') continue;
    if (entry.isDirectory()) yield* pathsIn(join(folder, entry.name));
    else if (/\.(?:bpmn|dmn|form|rpa)$/.test(entry.name)) yield join(folder, entry.name);
  }
}
