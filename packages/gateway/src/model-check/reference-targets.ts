/**
 * Indexes the processes, decisions, forms and RPA scripts in the checked files, and explains why a reference does not resolve.
 */
import type { Reference, ReferenceKind } from '@grevy/bpmn';
import { targetsIn } from '@grevy/engine/deployment';
import { parseXml } from '@grevy/xml';
import type { ReadModel } from './read-models.js';

const KIND_NAMES: Readonly<Record<ReferenceKind, string>> = {
  process: 'process',
  decision: 'decision',
  form: 'form',
  resource: 'file or RPA script',
};

export class ReferenceTargets {
  /** The version tags of each target, by the target's name. An empty string stands for a version without a tag. */
  readonly #versionTags = new Map<string, string[]>();
  /**
   * The processes, decisions and other reference targets that are defined in invalid files. A reference to one of them is not
   * reported as unresolved, because its file already has an error.
   */
  readonly #rejected = new Set<string>();

  constructor(models: readonly ReadModel[]) {
    for (const { resource, content, isOverBudget } of models) {
      if (isOverBudget) continue;
      if (resource === undefined) {
        for (const name of namesInRejected(content)) this.#rejected.add(name);
        continue;
      }
      for (const { kind, id, versionTag } of targetsIn(resource)) {
        const name = nameOf(kind, id);
        this.#versionTags.set(name, [...(this.#versionTags.get(name) ?? []), versionTag]);
      }
    }
  }

  /**
   * Returns the message for an unresolved reference. Returns undefined if the target exists, or if an expression computes its id.
   */
  problemOf({ kind, targetId, binding }: Reference): string | undefined {
    if (targetId === undefined) return undefined;
    const name = nameOf(kind, targetId);
    if (this.#rejected.has(name)) return undefined;
    const versionTags = this.#versionTags.get(name);
    if (binding.type === 'versionTag') {
      if (versionTags?.includes(binding.versionTag) === true) return undefined;
      const tags = (versionTags ?? []).map((tag) => (tag === '' ? 'no tag' : `the tag '${tag}'`));
      const found = tags.length === 0 ? '' : `, which have it with ${tags.join(' and with ')}`;
      return `The ${name} with the version tag '${binding.versionTag}' is not among the checked files${found}. It must be deployed already.`;
    }
    if (versionTags !== undefined) return undefined;
    return binding.type === 'deployment'
      ? `The ${name} is not among the checked files. Its binding is 'deployment', so it must be deployed together with this file.`
      : `The ${name} is not among the checked files. It must be deployed already.`;
  }
}

function nameOf(kind: ReferenceKind, id: string): string {
  return `${KIND_NAMES[kind]} '${id}'`;
}

function namesInRejected(content: Uint8Array): readonly string[] {
  const parsed = parseXml(content);
  if (!parsed.ok) return [];
  return parsed.document.root.children.flatMap((element) => {
    const { localName } = element;
    const id = element.attribute('id')?.trim();
    return id !== undefined && (localName === 'process' || localName === 'decision')
      ? nameOf(localName, id)
      : [];
  });
}
