/**
 * Lists the deployed versions of processes, decisions, forms and scripts, and resolves a model's reference to one of these
 * versions according to its binding type (spec 30 §6.2).
 */
import { type ExecutableProcess, type Reference, type ReferenceKind, referencesOf } from '@grevy/bpmn';
import { type Key, NO_KEY, type ValueOf } from '@grevy/protocol';
import type { ResourceData, ResourceVersion } from '../readers/deployed-resources.js';

export class DeployedVersions {
  /** The versions by kind, tenant and id. Each list is sorted by key. */
  readonly #byId: ReadonlyMap<string, readonly ResourceVersion[]>;

  constructor(versions: Iterable<ResourceVersion>) {
    this.#byId = Map.groupBy(
      [...versions].sort((a, b) => a.key - b.key),
      ({ kind, tenantId, id }) => `${kind} ${tenantId} ${id}`,
    );
  }

  of(kind: ReferenceKind, tenantId: string, id: string): readonly ResourceVersion[] {
    return this.#byId.get(`${kind} ${tenantId} ${id}`) ?? [];
  }

  latest(): readonly ResourceVersion[] {
    return [...this.#byId.values()].flatMap((versions) => versions.slice(-1));
  }

  bound(
    { kind, targetId = '', binding }: Reference,
    referrer: ValueOf<'PROCESS'>,
  ): ResourceVersion | undefined {
    return this.of(kind, referrer.tenantId, targetId).findLast(({ versionTag, deploymentKey }) =>
      binding.type === 'deployment'
        ? deploymentKey !== NO_KEY && deploymentKey === referrer.deploymentKey
        : binding.type !== 'versionTag' || binding.versionTag === versionTag,
    );
  }
}

/** Returns the deployed versions of processes, decisions, forms and scripts for which the source has provided the file. */
export function versionsIn({ entries, decisions }: ResourceData): readonly ResourceVersion[] {
  const files = [...entries.values()].flatMap(({ type, value }) =>
    type === 'DECISION_REQUIREMENTS' ? [] : [value.value],
  );
  return [...files, ...decisions.values()].map(versionOfValue).filter(({ fileKey }) => entries.has(fileKey));
}

type Metadata = Pick<ResourceVersion, 'tenantId' | 'version' | 'versionTag' | 'deploymentKey'> &
  (
    | Pick<ValueOf<'PROCESS'>, 'bpmnProcessId' | 'processDefinitionKey'>
    | Pick<ValueOf<'DECISION'>, 'decisionId' | 'decisionKey' | 'decisionRequirementsKey'>
    | Pick<ValueOf<'FORM'>, 'formId' | 'formKey'>
    | Pick<ValueOf<'RESOURCE'>, 'resourceId' | 'resourceKey'>
  );

export function versionOfValue(value: Metadata): ResourceVersion {
  const { tenantId, version, versionTag, deploymentKey } = value;
  const shared = { tenantId, version, versionTag, deploymentKey };
  const as = (kind: ReferenceKind, id: string, key: Key, fileKey = key): ResourceVersion => ({
    ...shared,
    kind,
    id,
    key,
    fileKey,
  });
  if ('formId' in value) return as('form', value.formId, value.formKey);
  if ('resourceId' in value) return as('resource', value.resourceId, value.resourceKey);
  if ('bpmnProcessId' in value) return as('process', value.bpmnProcessId, value.processDefinitionKey);
  return as('decision', value.decisionId, value.decisionKey, value.decisionRequirementsKey);
}

/** Returns the references of a model's elements, plus the reference to its start form. */
export function allReferencesOf(model: ExecutableProcess): readonly Reference[] {
  const { id: elementId, startFormId: targetId, embeddedForms } = model;
  if (targetId === undefined || embeddedForms.has(targetId)) return referencesOf(model);
  return [...referencesOf(model), { elementId, kind: 'form', targetId, binding: { type: 'latest' } }];
}
