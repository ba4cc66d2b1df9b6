/**
 * Adds the model files that the user supplies with `--models`. They stand in for resources that the import source refers to, but
 * whose content it does not provide (ADR 217).
 */
import { type Reference, referencesOfElement } from '@grevy/bpmn';
import type { DeployedResource } from '@grevy/engine/deployment';
import { type Key, NO_BYTES, NO_KEY, VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import type { Finding } from '../bundle/bundle-item.js';
import { allReferencesOf, DeployedVersions, versionsIn } from '../completeness/deployed-versions.js';
import type { DeployedResources, NamedVersion, ResourceVersion } from './deployed-resources.js';
import { finding } from './findings.js';
import { hasChecksum, type ModelFiles } from './model-files.js';
import { formKeyOf, type RunningInstances } from './running-instances.js';

export class SuppliedModels {
  /**
   * Prepares to add the supplied files to the source's resources.
   * @param newKey returns a key of the first partition that the source has not issued
   */
  constructor(
    private readonly resources: DeployedResources,
    private readonly files: ModelFiles,
    private readonly newKey: () => Key,
  ) {}

  /**
   * Adds a resource version that the source mentions without its content, if the user has supplied a file for it. It keeps the
   * key and the version number that it has in the source.
   */
  addNamed(named: NamedVersion): void {
    const { entries, deleting } = this.resources.data;
    if (entries.has(named.fileKey) || deleting.has(named.fileKey)) return;
    const file = this.files.find(named);
    if (file !== undefined) this.#add(file, named);
  }

  /**
   * Adds the files for the versions that the source names.
   * @returns a finding for each latest version that still has no file
   */
  addAllNamed(instances: RunningInstances): readonly Finding[] {
    const { named, entries, deleting, unverified } = this.resources.data;
    const usedKeys = new Set([...instances.definitionKeys(), ...this.#nameFormsOfTasks(instances)]);
    const living = [...named.values()].filter(({ fileKey }) => !deleting.has(fileKey));
    const latest = new DeployedVersions([...living, ...versionsIn(this.resources.data)]).latest();
    for (const { fileKey } of latest) usedKeys.add(fileKey);
    for (const version of living) {
      if (usedKeys.has(version.fileKey) || this.files.hasExactly(version)) this.addNamed(version);
      // No running instance uses this version any more. If the user supplied its file and the file could not be verified against
      // the source system, drop the file.
      else if (unverified.delete(version.fileKey)) this.resources.delete(version.fileKey);
    }
    return latest
      .filter(({ fileKey }) => !entries.has(fileKey))
      .map(({ kind, id, key }) => {
        const name = named.get(key)?.resourceName ?? '';
        return finding(
          'missing-resource',
          `The source has the ${kind} '${id}', but does not show its file${name && ` '${name}'`}.`,
        );
      });
  }

  /**
   * Adds the user-supplied files that the imported models refer to, and gives them new keys. A supplied file never replaces a
   * version that the source system provides.
   */
  addReferenced(): void {
    if (this.files.isEmpty) return;
    const { data } = this.resources;
    const shown = new DeployedVersions(versionsIn(data));
    let versions = shown;
    // The loop adds called processes to this map, and then visits them as well.
    for (const key of data.entries.keys()) {
      const model = this.resources.model(key);
      for (const reference of model === undefined
        ? []
        : allReferencesOf(model).flatMap((each) => this.#candidates(each))) {
        const { kind, targetId: id = '', binding } = reference;
        const referrer = this.resources.definition(key);
        if (referrer === undefined || versions.bound(reference, referrer) !== undefined) continue;
        const { tenantId } = referrer;
        if (kind !== 'form' && shown.of(kind, tenantId, id).length > 0) continue;
        const wanted = {
          kind,
          id,
          versionTag: binding.type === 'versionTag' ? binding.versionTag : '',
          checksum: NO_BYTES,
        };
        const file = this.files.find(wanted);
        if (file === undefined) continue;
        const deploymentKey = binding.type === 'deployment' ? this.#deploymentKeyOf(referrer) : NO_KEY;
        const version = (versions.of(kind, tenantId, id).at(-1)?.version ?? 0) + 1;
        this.#add(file, { ...wanted, tenantId, deploymentKey, version, fileKey: this.newKey() });
        versions = new DeployedVersions(versionsIn(data));
      }
    }
  }

  /**
   * Returns the resources that a reference in a model may point to. If the target ID is an expression, every supplied file of the
   * right kind is a candidate. Processes are never guessed like this, because importing a process activates its start events.
   */
  #candidates(reference: Reference): readonly Reference[] {
    if (reference.targetId !== undefined) return [reference];
    return reference.kind === 'process'
      ? []
      : this.files.idsOf(reference.kind).map((targetId) => ({ ...reference, targetId }));
  }

  /**
   * Returns a definition's deployment key. A definition that was read through the source's search API has none, so it is given a
   * new one.
   */
  #deploymentKeyOf(definition: ValueOf<'PROCESS'>): Key {
    const { entries } = this.resources.data;
    const entry = entries.get(definition.processDefinitionKey);
    if (definition.deploymentKey !== NO_KEY || entry?.type !== 'PROCESS') return definition.deploymentKey;
    const value = { ...definition, deploymentKey: this.newKey() };
    entries.set(definition.processDefinitionKey, { ...entry, value: { ...entry.value, value } });
    return value.deploymentKey;
  }

  /**
   * Registers the forms that open tasks use. Each form's key comes from the task, and its ID from the task's model.
   * @returns the form keys
   */
  #nameFormsOfTasks(instances: RunningInstances): readonly Key[] {
    const forms = new Map<Key, ResourceVersion>();
    for (const { instance, entries } of [...instances.all()].flatMap(({ elements }) => [...elements])) {
      const key = [...entries.values()].map(formKeyOf).find((each) => each !== NO_KEY);
      const element = instance && this.resources.element(instance.value);
      if (key === undefined || instance === undefined || element === undefined) continue;
      const { tenantId } = instance.value;
      for (const { kind, targetId: id } of referencesOfElement(element))
        if (kind === 'form' && id !== undefined)
          forms.set(key, {
            kind,
            id,
            tenantId,
            key,
            fileKey: key,
            version: 1,
            versionTag: '',
            deploymentKey: NO_KEY,
          });
    }
    const versions = new DeployedVersions(forms.values());
    for (const form of forms.values())
      this.resources.name({
        ...form,
        version: versions.of('form', form.tenantId, form.id).indexOf(form) + 1,
      });
    return [...forms.keys()];
  }

  #add(file: DeployedResource, target: Omit<NamedVersion, 'key' | 'resourceName'>): void {
    const { resources } = this;
    const { id, fileKey: key, tenantId, version, deploymentKey } = target;
    const { resourceName, resource, checksum } = file;
    const shared = { tenantId, version, deploymentKey, resourceName, resource, checksum };
    if (file.kind === 'bpmn') {
      const versionTag = file.processes.find((each) => each.id === id)?.versionTag ?? '';
      resources.addProcess(
        VALUE_TYPES.PROCESS.value.create({
          ...shared,
          versionTag,
          bpmnProcessId: id,
          processDefinitionKey: key,
        }),
      );
    } else if (file.kind === 'dmn') {
      const { name, namespace, decisions } = file.model;
      const graph = { ...shared, decisionRequirementsId: file.model.id, decisionRequirementsKey: key };
      resources.addDecisionRequirements(
        VALUE_TYPES.DECISION_REQUIREMENTS.value.create({
          ...graph,
          namespace,
          decisionRequirementsName: name,
          decisionRequirementsVersion: version,
        }),
      );
      const siblings = [...resources.data.named.values()].filter(({ fileKey }) => fileKey === key);
      for (const { id: decisionId, name: decisionName, versionTag } of decisions) {
        const named = siblings.find((each) => each.id === decisionId);
        const decisionKey = named?.key ?? this.newKey();
        const value = {
          ...graph,
          decisionId,
          decisionName,
          decisionKey,
          versionTag,
          version: named?.version ?? version,
        };
        resources.data.decisions.set(decisionKey, VALUE_TYPES.DECISION.value.create(value));
      }
    } else if (file.kind === 'form')
      resources.addForm({ ...shared, versionTag: file.versionTag, formId: id, formKey: key });
    else resources.addResource({ ...shared, versionTag: file.versionTag, resourceId: id, resourceKey: key });
    if (!hasChecksum(file, target.checksum)) resources.data.unverified.add(key);
  }
}
