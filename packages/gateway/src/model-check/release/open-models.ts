/** Analyses the form versions that open user tasks use, and the process versions that called instances run. */
import type { BoundModel, OpenLink } from '@grevy/api';
import {
  readKeptModel,
  readModelData,
  type Contract,
  type KeptLink,
  type KeptModel,
} from '@grevy/bpmn/data-flow';
import { follow, readBound, type Linked } from './linked-models.js';
import type { OpenFiles } from './running-server.js';

export class OpenModels {
  readonly #analysed = new Map<string, KeptModel>();

  constructor(
    readonly files: OpenFiles,
    private readonly contract?: Contract,
  ) {}

  /**
   * Compares the forms and called processes that running instances have open with those of the new process version, and returns
   * the ones that differ. Files are compared by content, because a redeployment with the `deployment` binding gives even an
   * unchanged file a new key.
   * @throws Error if such a form or process cannot be analysed
   */
  keptAgainst({ process, targets, files: current }: Linked, links: readonly OpenLink[]): readonly KeptLink[] {
    return links.flatMap(({ key, ...link }) => {
      const [file, ...linked] = this.files.get(key) ?? [];
      if (file === undefined) throw new Error(`The server has no file with the key ${key}.`);
      const target = targets.get(`${link.calledProcessId ?? process.id} ${link.elementId}`);
      if (target === 'unknown') return [];
      const isSame =
        target?.id === file.id &&
        target.base64 === file.base64 &&
        linked.every(({ base64 }) => current.has(base64));
      return isSame ? [] : { ...link, id: file.id, model: this.#analyse(file, linked) };
    });
  }

  #analyse(file: BoundModel, linked: readonly BoundModel[]): KeptModel {
    const known = this.#analysed.get(file.key);
    if (known !== undefined) return known;
    const read = readBound([file, ...linked]);
    const called = file.kind === 'process' ? follow(read) : undefined;
    const models = readModelData(
      called?.sources ?? [...read.values()].map(({ source }) => source),
      this.contract,
    );
    const model = readKeptModel(models, called?.process);
    if (models.budget.isExhausted)
      throw new Error(`The ${file.kind} '${file.id}' is too large for the data-flow analysis.`);
    this.#analysed.set(file.key, model);
    return model;
  }
}
