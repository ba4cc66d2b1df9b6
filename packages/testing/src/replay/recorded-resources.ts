/** Decides which of the deployed files in a recorded log (models, forms and scripts) a replay test deploys, and when. */
import { posix } from 'node:path';
import { isInstanceStart, type AnyRecord, type Key } from '@grevy/protocol';
import { xmlText } from '@grevy/xml';
import type { ScenarioResource } from '../scenario/scenario-engine.js';
import type { Recording } from './replayer/recording.js';

interface RecordedFile extends ScenarioResource {
  readonly created: AnyRecord;
  readonly ids: string[];
}

/** The files of one call of `deploy`. A generic file's id is its original name, so it must be deployed as `linkedAs`. */
export type Deployment = readonly (ScenarioResource & { readonly linkedAs?: string })[];

const DEPLOYMENT_BINDING = /\bbindingType\s*=\s*["']deployment["']/;

export class RecordedResources {
  /** The files that have been deployed, each under a name of its own. */
  readonly deployed = new Map<RecordedFile, ScenarioResource>();
  readonly #definitions = new Map<Key, { readonly id: string; readonly file: RecordedFile }>();
  readonly #files: RecordedFile[] = [];
  /** Maps each definition's id to the file that has its latest version in the test. */
  readonly #latest = new Map<string, RecordedFile>();
  /** The files of the processes and decisions that the instance uses, with the root process first. */
  readonly #used: readonly RecordedFile[];
  /** The forms and scripts that the instance's models link to, and that the test has not deployed yet. */
  #linked: readonly RecordedFile[];

  constructor(
    records: readonly AnyRecord[],
    private readonly recording: Recording,
  ) {
    for (const record of records) this.#add(record);
    const instanceKeys = new Set(recording.events.filter(isInstanceStart).map(({ key }) => key));
    const own = records.filter(
      ({ value }) => 'processInstanceKey' in value && instanceKeys.has(value.processInstanceKey),
    );
    this.#used = [...new Set(this.#usedBy([recording.start, ...own]).map(({ file }) => file))];
    const text = this.#used.map(({ content }) => xmlText(content)).join();
    const deletedKeys = new Set(
      records
        .filter(({ intent, position }) => intent === 'DELETED' && position < recording.start.position)
        .map((record) => definitionOf(record)?.key),
    );
    const isComputed = /\bformId\s*=\s*["']=/.test(text);
    this.#linked = this.#files
      .filter(({ created }) => !deletedKeys.has(definitionOf(created)?.key))
      .filter(({ created: { valueType, value } }) =>
        valueType === 'FORM'
          ? isComputed || text.includes(value.formId)
          : valueType === 'RESOURCE' && text.includes(value.resourceId),
      );
  }

  /**
   * Returns the deployments that a replay must make before it starts the instance. If the instance used several versions of a
   * definition, they contain the first of those versions.
   */
  atStart(): readonly Deployment[] {
    const { position } = this.recording.start;
    const models = this.#used.filter(({ created }) => created.position < position);
    const linked = this.#takeLinked(position);
    const together = withoutClashes([
      ...models.flatMap((file) => this.#boundTo(file)),
      ...linked.toReversed(),
    ]);
    const tagged = linked.filter(
      (file) =>
        !together.includes(file) &&
        'versionTag' in file.created.value &&
        file.created.value.versionTag !== '',
    );
    return [...tagged.map((file) => [file]), together].map((files) => this.#deploy(files));
  }

  /**
   * Returns the deployments that a replay test must make before it repeats these log records. After those deployments, the latest
   * version of each definition is the one that the records use.
   */
  before(events: readonly AnyRecord[]): readonly Deployment[] {
    return [
      ...this.#takeLinked(events[0]?.position ?? 0).map((file) => this.#deploy([file])),
      ...this.#usedBy(events)
        .sort((one, other) => byPosition(one.file, other.file))
        .flatMap(({ id, file }) =>
          this.#latest.get(id) === file ? [] : [this.#deploy(this.#boundTo(file))],
        ),
    ];
  }

  #add(created: AnyRecord): void {
    const definition = created.intent === 'CREATED' ? definitionOf(created) : undefined;
    if (definition === undefined || definition.tenantId !== this.recording.start.value.tenantId) return;
    const { key, resourceName: name, resource: content } = definition;
    const id = `${created.valueType} ${definition.id}`;
    const file = this.#files.findLast(
      (other) =>
        other.created.sourceRecordPosition === created.sourceRecordPosition &&
        other.name === name &&
        Buffer.compare(other.content, content) === 0,
    ) ?? { name, content, created, ids: [] };
    if (file.ids.push(id) === 1) this.#files.push(file);
    this.#definitions.set(key, { id, file });
  }

  #usedBy(events: readonly AnyRecord[]) {
    return events.flatMap((event) => {
      const { valueType, value } = event;
      if (valueType === 'DECISION_EVALUATION')
        return this.#definitions.get(value.decisionRequirementsKey) ?? [];
      if (valueType === 'PROCESS_INSTANCE_MIGRATION')
        return this.#definitions.get(value.targetProcessDefinitionKey) ?? [];
      return isInstanceStart(event) ? (this.#definitions.get(event.value.processDefinitionKey) ?? []) : [];
    });
  }

  #takeLinked(position: number): readonly RecordedFile[] {
    const due = this.#linked.filter(({ created }) => created.position < position);
    this.#linked = this.#linked.slice(due.length);
    return due;
  }

  /**
   * Returns the files that must be deployed together with this file, including itself. A file with a `deployment` binding needs
   * the other files of its original deployment, because the binding refers to them.
   */
  #boundTo(file: RecordedFile): readonly RecordedFile[] {
    if (!DEPLOYMENT_BINDING.test(xmlText(file.content))) return [file];
    const { sourceRecordPosition } = file.created;
    return withoutClashes([
      file,
      ...this.#files.filter(({ created }) => created.sourceRecordPosition === sourceRecordPosition),
    ]);
  }

  #deploy(files: readonly RecordedFile[]): Deployment {
    return files.toSorted(byPosition).map((file) => {
      for (const id of file.ids) this.#latest.set(id, file);
      // A model is converted to UTF-8, because a deployment rejects some encodings that a stored model may have.
      const isModel = !['FORM', 'RESOURCE'].includes(file.created.valueType);
      const resource = this.deployed.get(file) ?? {
        name: this.#freeName(file.name),
        content: isModel ? Buffer.from(xmlText(file.content)) : Buffer.from(file.content),
      };
      this.deployed.set(file, resource);
      return file.ids.includes(`RESOURCE ${file.name}`) ? { ...resource, linkedAs: file.name } : resource;
    });
  }

  /**
   * Returns a unique file name, so that a second `a.bpmn` becomes `a-2.bpmn`. All files go into one folder, whose file system may
   * ignore case.
   */
  #freeName(original: string): string {
    const fileName = (path: string): string => posix.basename(path.replaceAll('\\', '/')).toLowerCase();
    const taken = new Set([...this.deployed.values()].map(({ name }) => fileName(name)));
    let name = original;
    for (let number = 2; taken.has(fileName(name)); number++)
      name = original.replace(/(\.\w+)?$/, `-${number}$1`);
    return name;
  }
}

function definitionOf({ valueType, value }: AnyRecord) {
  if (valueType === 'PROCESS') return { ...value, key: value.processDefinitionKey, id: value.bpmnProcessId };
  if (valueType === 'FORM') return { ...value, key: value.formKey, id: value.formId };
  if (valueType === 'RESOURCE') return { ...value, key: value.resourceKey, id: value.resourceId };
  if (valueType !== 'DECISION_REQUIREMENTS') return undefined;
  return { ...value, key: value.decisionRequirementsKey, id: value.decisionRequirementsId };
}

/** Drops files that define an id again, because a deployment may contain each id only once. The first file wins. */
function withoutClashes(files: readonly RecordedFile[]): readonly RecordedFile[] {
  const defined = new Set<string>();
  return files.filter(({ ids }) => ids.every((id) => !defined.has(id)) && ids.every((id) => defined.add(id)));
}

const byPosition = (one: RecordedFile, other: RecordedFile): number =>
  one.created.position - other.created.position;
