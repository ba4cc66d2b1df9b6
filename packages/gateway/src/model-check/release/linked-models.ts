/**
 * Resolves the forms, decisions and called processes that a deployed process links to, either as deployed or as they would be
 * after a release.
 */
import type { BoundModel } from '@grevy/api';
import {
  readDeployedBpmn,
  referencesOf,
  type Binding,
  type ExecutableProcess,
  type Reference,
} from '@grevy/bpmn';
import type { ModelSource } from '@grevy/bpmn/data-flow';
import { targetsIn } from '@grevy/engine/deployment';
import { parseXml } from '@grevy/xml';
import { sourceOf, type ReadModel } from '../read-models.js';

export interface Link extends Pick<BoundModel, 'kind' | 'id'> {
  readonly binding: Binding;
  readonly elementIds: readonly string[];
}

/** One process, form or decision. */
export interface LinkedModel extends Pick<BoundModel, 'id' | 'base64'> {
  readonly name: string;
  readonly source: ModelSource;
  /** The resolved links of the model. Only set for a deployed model. */
  readonly links?: BoundModel['links'];
  /** The model's version tag. Only set for a model in the release. */
  readonly versionTag?: string;
}

export interface Linked {
  readonly process: ExecutableProcess;
  readonly sources: readonly ModelSource[];
  /** The model that each element links to, keyed by `<process id> <element id>`; `unknown` if an expression selects it. */
  readonly targets: ReadonlyMap<string, LinkedModel | 'unknown'>;
  /** The contents of all linked files, in base64. */
  readonly files: ReadonlySet<string>;
  readonly usesRelease: boolean;
  readonly unfollowed: readonly {
    processId: string;
    elementId: string;
    message: string;
    isExpression: boolean;
  }[];
}

/** Returns the distinct links of a process whose targets are given statically and not by an expression. */
export function findLinks(model: Pick<BoundModel, 'id' | 'base64'>): readonly Link[] {
  const links = new Map<string, Link>();
  for (const { kind, targetId: id, binding, elementId } of linksOf(processOf(model))) {
    if (id === undefined || kind === 'resource' || binding.type === 'evaluatedVersionTag') continue;
    const target = JSON.stringify([kind, id, binding]);
    links.set(target, {
      kind,
      id,
      binding,
      elementIds: [...(links.get(target)?.elementIds ?? []), elementId],
    });
  }
  return [...links.values()];
}

/** Parses deployed models, and returns them by key in the given order. */
export function readBound(models: readonly BoundModel[]): ReadonlyMap<string, LinkedModel> {
  return new Map(
    models.map((model) => [
      model.key,
      { ...model, name: nameOf(model.kind, model.id), source: sourceOfBound(model) },
    ]),
  );
}

export function modelsOfRelease(files: readonly ReadModel[]): readonly LinkedModel[] {
  return files.flatMap((file) => {
    const whole = sourceOf(file);
    if (whole === undefined || file.resource === undefined) return [];
    const base64 = Buffer.from(file.content).toString('base64');
    return targetsIn(file.resource).map(({ kind, id, versionTag }) => {
      const source =
        whole.kind === 'bpmn'
          ? { ...whole, processes: whole.processes.filter((each) => each.id === id) }
          : whole.kind === 'dmn'
            ? { ...whole, decisionId: id }
            : whole;
      return { name: nameOf(kind, id), id, source, base64, versionTag };
    });
  });
}

/**
 * Collects the forms, decisions and processes that a deployed process links to, directly or indirectly. If a link would resolve
 * to a model of `release` once that is deployed, the result has that model.
 * @param deployed the deployed models, with the process first
 */
export function follow(
  deployed: ReadonlyMap<string, LinkedModel>,
  release: readonly LinkedModel[] = [],
): Linked {
  const [root] = deployed.values();
  const process = root && processIn(root);
  if (root === undefined || process === undefined) throw new Error('The server has no file of this version.');
  // Keep one version of each model, because the data-flow analysis cannot handle several.
  const found = new Map([[root.name, root]]);
  const unfollowed: Linked['unfollowed'][number][] = [];
  const targets = new Map<string, LinkedModel | 'unknown'>();
  const files = new Set([root.base64]);
  // The files are compared, because a file may also have models to which nothing links.
  const deployedFiles = new Set(deployed.values().map(({ base64 }) => base64));
  const isChanged = ({ base64 }: LinkedModel): boolean => !deployedFiles.has(base64);
  for (const model of found.values()) {
    const owner = processIn(model);
    if (owner === undefined) continue;
    for (const reference of linksOf(owner)) {
      const { kind, targetId, binding, elementId } = reference;
      const place = { processId: owner.id, elementId };
      if (targetId === undefined || binding.type === 'evaluatedVersionTag') {
        targets.set(`${owner.id} ${elementId}`, 'unknown');
        const mayChange =
          binding.type !== 'deployment' &&
          release.some((each) => each.name.startsWith(kind) && isChanged(each));
        const message = `An expression selects the ${kind}, so it was not checked. Test the change, and accept this finding in the contract.`;
        if (mayChange) unfollowed.push({ ...place, message, isExpression: true });
        continue;
      }
      // A running instance is past its start form, so a new version of that form does not affect it.
      const isStart = elementId === owner.noneStartEvent?.id;
      const name = nameOf(kind, targetId);
      const target =
        release.find((each) => !isStart && each.name === name && selects(reference, model, each)) ??
        deployedTarget(name, elementId, model, deployed);
      if (target !== undefined) {
        targets.set(`${owner.id} ${elementId}`, target);
        files.add(target.base64);
      }
      if (isStart && model !== root) continue;
      const known = found.get(name);
      if (target !== undefined && known === undefined) found.set(name, target);
      if (isStart || !target || !known || isChanged(target) === isChanged(known)) continue;
      const message = `The instances use both the old and the new ${name}, which cannot be checked together. Test the change, and accept this finding in the contract.`;
      unfollowed.push({ ...place, message, isExpression: false });
    }
  }
  const models = [...found.values()];
  return {
    process,
    sources: models.map(({ source }) => source),
    targets,
    files,
    usesRelease: models.some(({ links }) => !links),
    unfollowed,
  };
}

function selects({ binding }: Reference, owner: LinkedModel, released: LinkedModel): boolean {
  if (binding.type === 'deployment') return owner.links === undefined;
  return binding.type === 'latest' || binding.versionTag === released.versionTag;
}

/**
 * Returns the deployed model that an element links to. If the element's process is about to be deployed, its links are not
 * resolved yet, so the target is looked up by name.
 */
function deployedTarget(
  name: string,
  elementId: string,
  { links }: LinkedModel,
  deployed: ReadonlyMap<string, LinkedModel>,
): LinkedModel | undefined {
  if (links === undefined) return [...deployed.values()].find((each) => each.name === name);
  return deployed.get(links.find((link) => link.elementId === elementId)?.key ?? '');
}

function linksOf(process: ExecutableProcess): readonly Reference[] {
  const { noneStartEvent: start, startFormId: targetId } = process;
  const references = referencesOf(process).filter(({ kind }) => kind !== 'resource');
  if (start === undefined || targetId === undefined) return references;
  return [...references, { elementId: start.id, kind: 'form', targetId, binding: { type: 'latest' } }];
}

function sourceOfBound(model: BoundModel): ModelSource {
  const { kind, id, key: file } = model;
  const bytes = Buffer.from(model.base64, 'base64');
  if (kind === 'form') return { file, kind, json: new TextDecoder().decode(bytes) };
  const parsed = parseXml(bytes);
  if (!parsed.ok) throw new Error(`The deployed ${nameOf(kind, id)} cannot be read.`);
  const xml = parsed.document;
  return kind === 'decision'
    ? { file, kind: 'dmn', xml, decisionId: id }
    : { file, kind: 'bpmn', xml, processes: [processOf(model)] };
}

function processOf({ id, base64 }: Pick<BoundModel, 'id' | 'base64'>): ExecutableProcess {
  const read = readDeployedBpmn({ name: id, bytes: Buffer.from(base64, 'base64') });
  const process = read.ok ? read.processes.find((each) => each.id === id) : undefined;
  if (process === undefined) throw new Error(`The deployed ${nameOf('process', id)} cannot be read.`);
  return process;
}

function processIn({ source }: LinkedModel): ExecutableProcess | undefined {
  return source.kind === 'bpmn' ? source.processes[0] : undefined;
}

function nameOf(kind: Reference['kind'], id: string): string {
  return `${kind} '${id}'`;
}
