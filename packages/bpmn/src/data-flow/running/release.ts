/**
 * Describes a release, which is a set of model files that is about to be deployed with its contract. Also describes a running
 * process version before and after that deployment.
 */
import { ContractFlow } from '../contract-flow.js';
import type { ElementData } from '../element-data.js';
import type { ModelData } from '../model-data.js';
import type { KeptLink } from './kept-model.js';
import { needsOf, type Need } from './needs.js';
import type { Outlook } from './outlook.js';
import { contractOfRunning, type RunningFlow } from './running-flow.js';

export class Release {
  readonly flow: ContractFlow;
  /** The variables that the BPMN elements of the models about to be deployed need as input, by `Need.key`. */
  readonly needs: ReadonlyMap<string, Need>;
  readonly files: ReadonlySet<string>;

  constructor(readonly models: ModelData) {
    this.flow = new ContractFlow(
      models,
      contractOfRunning(models, () => true),
      { trustsForms: true },
    );
    this.needs = new Map([...needsOf(this.flow)].map((need) => [need.key, need]));
    const parts = [
      ...models.elements,
      ...models.decisions.values(),
      ...models.forms.map(({ place }) => place),
    ];
    this.files = new Set(parts.map(({ file }) => file));
  }

  hasProcess(id: string): boolean {
    return this.models.processes.some((process) => process.id === id);
  }

  /**
   * Returns a phrase such as `form 'x'` for the process, form or decision of this element that the release replaces, if there is
   * one.
   */
  replacedAt({ file, process, form, texts }: ElementData, { flow }: RunningFlow): string | undefined {
    if (this.files.has(file)) return `process '${process.id}'`;
    if (form && this.files.has(form.place.file)) return `form '${String(form.properties['id'])}'`;
    const decision = flow.models.decisions.get(texts.find(({ name }) => name === 'decisionId')?.text ?? '');
    return decision && this.files.has(decision.file) ? `decision '${decision.id}'` : undefined;
  }
}

/**
 * A process version with running instances, analysed before and after a planned deployment (`release`). Both analyses use the
 * contract file of that deployment, because the server does not know the earlier contract.
 */
export interface Comparison {
  readonly release: Release;
  readonly before: RunningFlow;
  readonly after: RunningFlow;
}

export interface BreakingChange {
  readonly kind: 'breaking-change' | 'unchecked';
  readonly by: ElementData;
  /** The description of the change, including a remedy. */
  readonly message: string;
  /**
   * The open form or running called instance that causes the breaking change. If this is set, `message` does not say how to fix
   * the problem.
   */
  readonly link?: KeptLink;
  /** The variable that the instances need, if setting it is a remedy. */
  readonly missingVariable?: string;
}

/** A change in a deployment that breaks only some running instances, depending on which of their elements are active. */
export interface Hazard extends BreakingChange {
  readonly hits: (after: Outlook, before: Outlook) => boolean;
}
