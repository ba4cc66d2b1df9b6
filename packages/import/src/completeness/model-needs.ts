/** Checks the dependencies of the elements that have yet to run: resources, buffered messages and cluster variables (ADR 217). */
import { type Reference, type ReferenceKind, referencesOfElement } from '@grevy/bpmn';
import { DEFAULT_TENANT_ID, type Key, type ValueOf, type ValueType } from '@grevy/protocol';
import { lossyText } from '@grevy/protocol/text';
import type { Finding, SourceSummary } from '../bundle/bundle-item.js';
import type { DeployedResources, ResourceVersion } from '../readers/deployed-resources.js';
import { finding, type FindingKind } from '../readers/findings.js';
import { DeployedVersions, versionsIn } from './deployed-versions.js';
import { awaitedTypesOf, type ModelElement } from './element-needs.js';
import { elementsAhead } from './elements-ahead.js';
import type { SourceEvidence } from './source-evidence.js';

type Definition = ValueOf<'PROCESS'>;

const RESOURCE_TYPES: Readonly<Record<ReferenceKind, ValueType>> = {
  process: 'PROCESS',
  decision: 'DECISION_REQUIREMENTS',
  form: 'FORM',
  resource: 'RESOURCE',
};

export class ModelNeeds {
  readonly versions: DeployedVersions;
  /**
   * The resources that models refer to, but that may be missing from the import bundle. Either the source cluster provably lacks
   * them too, or the user has chosen to skip them.
   */
  readonly undeployed = new Set<string>();
  readonly #findingsOfFiles = new Map<Key, readonly Finding[]>();

  constructor(
    private readonly resources: DeployedResources,
    private readonly evidence: SourceEvidence,
    private readonly reader: SourceSummary['reader'],
  ) {
    this.versions = new DeployedVersions(versionsIn(resources.data));
  }

  /** Returns the findings for the given elements of a definition, and for all processes that these elements may call. */
  ofElements(definition: Definition, elements: Iterable<ModelElement>): readonly Finding[] {
    const findings = [...this.#ofFile(definition.processDefinitionKey)];
    const calledKeys = new Set<Key>();
    const add = (referrer: Definition, element: ModelElement): void => {
      findings.push(...this.ofMessages(referrer, element));
      for (const reference of referencesOfElement(element)) {
        findings.push(...this.ofReference(referrer, reference));
        for (const { key } of this.#targetsOf(referrer, reference)) calledKeys.add(key);
      }
    };
    for (const element of elements) add(definition, element);
    for (const key of calledKeys) {
      const [called, model] = [this.resources.definition(key), this.resources.model(key)];
      if (called !== undefined && model !== undefined)
        for (const element of elementsAhead([], [model])) add(called, element);
    }
    return [...new Map(findings.map((each) => [each.reason, each])).values()];
  }

  ofMessages({ bpmnProcessId }: Definition, element: ModelElement): readonly Finding[] {
    const isStart = element.elementType === 'START_EVENT' && element.flowScope.elementType === 'PROCESS';
    const receives = isStart
      ? element.eventType === 'MESSAGE'
      : awaitedTypesOf(element).includes('PROCESS_MESSAGE_SUBSCRIPTION');
    if (!receives || this.evidence.showsAll('MESSAGE')) return [];
    const reason = `The source may have buffered a message for '${element.id}' of '${bpmnProcessId}' that it does not show.`;
    return [this.unseen('unseen-messages', reason)];
  }

  ofReference(referrer: Definition, reference: Reference): readonly Finding[] {
    const { kind, targetId, binding, elementId } = reference;
    const place = `'${elementId}' of '${referrer.bpmnProcessId}'${referrer.tenantId === DEFAULT_TENANT_ID ? '' : ` (${referrer.tenantId})`}`;
    const showsAll = this.evidence.showsAll(RESOURCE_TYPES[kind]);
    const isChosen = targetId === undefined || binding.type === 'evaluatedVersionTag';
    if (isChosen && !showsAll)
      return [
        this.unseen(
          'missing-resource',
          `An expression chooses the ${kind} for ${place}, and the source may not show all.`,
        ),
      ];
    const targets = this.#targetsOf(referrer, reference);
    if (isChosen || targets.length > 0) return targets.flatMap((target) => this.#ofVersion(target));
    const version =
      binding.type === 'versionTag'
        ? ` with the version tag '${binding.versionTag}'`
        : binding.type === 'deployment'
          ? ' of the same deployment'
          : '';
    const name = `${kind} '${targetId}'${version} for ${place}`;
    // A REST search silently omits the resources that its user may not read. So if the source was read through searches, a
    // resource that was not found may still exist, and is reported as missing from the bundle.
    if (!showsAll || this.reader === 'rest')
      return [finding('missing-resource', `The bundle lacks the ${name}.`)];
    this.undeployed.add(name);
    return [];
  }

  /**
   * Creates a finding about state that the import cannot see in the source. If the source is read through REST searches, `kind`
   * is replaced by `not-in-searches`, because no setting of the source could make those searches show more.
   */
  unseen(kind: FindingKind, reason: string): Finding {
    return finding(this.reader === 'rest' ? 'not-in-searches' : kind, reason);
  }

  #targetsOf(referrer: Definition, reference: Reference): readonly ResourceVersion[] {
    if (reference.targetId !== undefined) return [this.versions.bound(reference, referrer) ?? []].flat();
    return this.versions
      .latest()
      .filter(({ kind, tenantId }) => kind === reference.kind && tenantId === referrer.tenantId);
  }

  #ofVersion({ kind, id, fileKey }: ResourceVersion): readonly Finding[] {
    const isKnown = this.evidence.isCompleteSince(fileKey) || this.evidence.isUnverified(fileKey);
    return isKnown
      ? this.#ofFile(fileKey)
      : [finding('incomplete-source', `The source may have a newer version of the ${kind} '${id}'.`)];
  }

  #ofFile(key: Key): readonly Finding[] {
    const entry = this.resources.data.entries.get(key);
    const known = this.#findingsOfFiles.get(key);
    // Forms are skipped, because their content does not affect how an instance continues.
    if (known !== undefined || entry === undefined || entry.type === 'FORM') return known ?? [];
    const { resourceName, resource } = entry.value.value;
    const findings: Finding[] = [];
    if (this.evidence.isUnverified(key))
      findings.push(
        finding(
          'supplied-model',
          `'${resourceName}' is from --models, and may differ from the version that the source has.`,
        ),
      );
    if (!this.evidence.showsAll('CLUSTER_VARIABLE') && /camunda\s*\.\s*vars/.test(lossyText(resource)))
      findings.push(
        this.unseen(
          'unseen-state',
          `'${resourceName}' reads cluster variables, and the source may not show all.`,
        ),
      );
    this.#findingsOfFiles.set(key, findings);
    return findings;
  }
}
