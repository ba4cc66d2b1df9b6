/** The first step of the data-flow analysis: the elements, forms and decisions of a set of files. */
import type { XmlDocument } from '@grevy/xml';
import { EMBEDDED_FORM_PREFIX } from '../build/process-forms.js';
import { BpmnDocument, extensionsOf } from '../document/bpmn-document.js';
import type { ExecutableProcess } from '../model/elements.js';
import { Budget } from './budget.js';
import type { Contract } from './contract.js';
import { decisionsOf, type DecisionVariables } from './decision-variables.js';
import { elementDataOf, type ElementData } from './element-data.js';
import { FormVariables } from './form-variables.js';

/** A file that a deployment accepts. */
export type ModelSource = { readonly file: string } & (
  | { readonly kind: 'bpmn'; readonly xml: XmlDocument; readonly processes: readonly ExecutableProcess[] }
  /** A DMN file. If `decisionId` is set, only that decision is analysed, together with the decisions that it requires. */
  | { readonly kind: 'dmn'; readonly xml: XmlDocument; readonly decisionId?: string }
  | { readonly kind: 'form'; readonly json: string }
);

export interface ModelData {
  readonly processes: readonly ExecutableProcess[];
  readonly elements: readonly ElementData[];
  /** Linked and embedded forms. */
  readonly forms: readonly FormVariables[];
  readonly decisions: ReadonlyMap<string, DecisionVariables>;
  readonly contract: Contract | undefined;
  readonly budget: Budget;
}

/** `grevy dev` keeps the XML of a file while the file is unchanged, so its elements are indexed only once. */
const DOCUMENTS = new WeakMap<XmlDocument, BpmnDocument>();

export function readModelData(sources: readonly ModelSource[], contract?: Contract): ModelData {
  const budget = new Budget();
  const forms = sources.flatMap((source) =>
    source.kind === 'form' ? new FormVariables(source.json, { file: source.file }, budget) : [],
  );
  const linked = new Map(forms.map((form) => [form.properties['id'], form]));
  const decisions = sources.flatMap((source) =>
    source.kind === 'dmn'
      ? decisionsOf(source.file, source.xml.root, budget).filter(({ id }) => id === (source.decisionId ?? id))
      : [],
  );
  const models = sources.filter((source) => source.kind === 'bpmn');
  const elements = models.flatMap(({ file, xml, processes }) => {
    const document = DOCUMENTS.get(xml) ?? new BpmnDocument(xml);
    DOCUMENTS.set(xml, document);
    const embedded = new Map<string, FormVariables>();
    for (const each of document.processes
      .flatMap((process) => extensionsOf(process, 'userTaskForm'))
      .reverse()) {
      const form = new FormVariables(each.text(), { file, xml: each }, budget);
      embedded.set(`${EMBEDDED_FORM_PREFIX}${each.attribute('id') ?? ''}`, form);
      forms.push(form);
    }
    const formOf = (reference: string): FormVariables | undefined =>
      embedded.get(reference) ?? linked.get(reference);
    return processes.flatMap((process) => elementDataOf(process, { file, document, formOf }));
  });
  return {
    processes: models.flatMap(({ processes }) => processes),
    elements,
    forms,
    decisions: new Map(decisions.map((decision) => [decision.id, decision])),
    contract,
    budget,
  };
}
