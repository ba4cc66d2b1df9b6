/** A model's coverable parts, and how often the tests have passed each of them. */
import { readDeployedBpmn, type ExecutableProcess, type FlowNode, type SequenceFlow } from '@grevy/bpmn';
import { parseXml, xmlText, type XmlElement } from '@grevy/xml';
import { passOfElement, passOfFlow, passOfRule, type PassedFile } from './passes.js';

export const PART_KINDS = ['element', 'flow', 'condition', 'rule'] as const;
export type PartKind = (typeof PART_KINDS)[number];

export interface CoveredPart {
  readonly kind: PartKind;
  /**
   * The id of the element or sequence flow. A condition has its flow's id, and a rule has its decision's id with its 1-based
   * number.
   */
  readonly id: string;
  /** The outcome that a condition's part stands for. Each condition has two parts, one for true and one for false. */
  readonly outcome?: boolean;
  /** Line in the file, from 1. */
  readonly line: number;
  readonly passes: number;
}

export interface CoveredFile {
  readonly name: string;
  readonly language: 'bpmn' | 'dmn';
  readonly text: string;
  readonly parts: readonly CoveredPart[];
}

export interface Share {
  readonly passed: number;
  readonly all: number;
}

export function coverageOf(files: readonly PassedFile[]): readonly CoveredFile[] {
  return files.flatMap((file) => {
    const xml = parseXml(file.content);
    // This cannot happen, because the file was deployed and is therefore valid XML.
    if (!xml.ok) return [];
    const { root } = xml.document;
    const language = root.namespace.includes('/DMN/') ? 'dmn' : 'bpmn';
    const parts = language === 'dmn' ? ruleParts(root, file) : processParts(root, file);
    return [{ name: file.name, language, text: xmlText(file.content), parts }];
  });
}

/** Counts the covered parts and all parts, optionally only those of one kind. */
export function shareOf(parts: readonly CoveredPart[], kind?: PartKind): Share {
  const counted = parts.filter((part) => kind === undefined || part.kind === kind);
  return { passed: counted.filter(({ passes }) => passes > 0).length, all: counted.length };
}

/** Returns the coverage in percent. It is rounded down, so that 100 means complete coverage. */
export function percentOf({ passed, all }: Share): number {
  return all === 0 ? 100 : Math.floor((100 * passed) / all);
}

/** Formats a part for a report, such as `f3`, or `f3 is false` for a condition. */
export function partText({ id, outcome }: CoveredPart): string {
  return outcome === undefined ? id : `${id} is ${outcome}`;
}

function processParts(root: XmlElement, file: PassedFile): readonly CoveredPart[] {
  const model = readDeployedBpmn({ name: file.name, bytes: file.content });
  if (!model.ok) return [];
  const lines = new Map(elementsIn(root).map((element) => [element.attribute('id') ?? '', element.line]));
  const choices = choicesOf(file);
  return model.processes
    .flatMap((process: ExecutableProcess) => [...process.elementsById.values()])
    .flatMap((element: FlowNode | SequenceFlow): readonly CoveredPart[] => {
      if (element.elementType === 'AD_HOC_SUB_PROCESS_INNER_INSTANCE') return [];
      const { id } = element;
      const line = lines.get(id) ?? 1;
      if (element.elementType !== 'SEQUENCE_FLOW') {
        return [{ kind: 'element', id, line, passes: file.passes.get(passOfElement(id)) ?? 0 }];
      }
      // No record names a flow out of an event-based gateway, so the flow counts as taken when the event that it leads to was
      // reached.
      const isUnrecorded = element.source.elementType === 'EVENT_BASED_GATEWAY';
      const pass = isUnrecorded ? passOfElement(element.target.id) : passOfFlow(id);
      const taken: CoveredPart = { kind: 'flow', id, line, passes: file.passes.get(pass) ?? 0 };
      if (!isDecided(element)) return [taken];
      const outcomes = outcomesOf(element, choices.get(element.source.id) ?? []);
      const conditions = [true, false].map((outcome): CoveredPart => {
        return { kind: 'condition', id, outcome, line, passes: outcomes[outcome ? 'true' : 'false'] };
      });
      return [taken, ...conditions];
    })
    .sort((a, b) => a.line - b.line);
}

/** Whether the flow has a condition that its source gateway evaluates. */
function isDecided({ condition, isDefault, source }: SequenceFlow): boolean {
  const { elementType } = source;
  return (
    condition !== undefined &&
    !isDefault &&
    (elementType === 'EXCLUSIVE_GATEWAY' || elementType === 'INCLUSIVE_GATEWAY')
  );
}

interface Choice {
  readonly flowIds: ReadonlySet<string>;
  readonly count: number;
}

/** Returns the recorded choices of flows, keyed by gateway id. */
function choicesOf({ passes }: PassedFile): ReadonlyMap<string, readonly Choice[]> {
  const choices = new Map<string, Choice[]>();
  for (const [pass, count] of passes) {
    const [kind, gatewayId = '', ...flowIds] = pass.split(' ');
    if (kind !== 'choice') continue;
    choices.set(gatewayId, [...(choices.get(gatewayId) ?? []), { flowIds: new Set(flowIds), count }]);
  }
  return choices;
}

/**
 * Counts how often a flow's condition was true and false. An inclusive gateway evaluates all conditions, and an exclusive gateway
 * evaluates them in order until one is true.
 */
function outcomesOf(flow: SequenceFlow, choices: readonly Choice[]): Record<'true' | 'false', number> {
  const { elementType, outgoing } = flow.source;
  const asked = outgoing.filter(({ isDefault }) => !isDefault);
  const before = new Set(asked.slice(0, asked.indexOf(flow)).map(({ id }) => id));
  const outcomes = { true: 0, false: 0 };
  for (const { flowIds, count } of choices) {
    if (flowIds.has(flow.id)) outcomes.true += count;
    else if (elementType === 'INCLUSIVE_GATEWAY' || ![...flowIds].some((id) => before.has(id))) {
      outcomes.false += count;
    }
  }
  return outcomes;
}

function ruleParts(root: XmlElement, { passes }: PassedFile): readonly CoveredPart[] {
  return elementsIn(root)
    .filter(({ localName }) => localName === 'decision')
    .flatMap((decision) => {
      const decisionId = decision.attribute('id') ?? '';
      return elementsIn(decision)
        .filter(({ localName, parent }) => localName === 'rule' && parent?.parent === decision)
        .map(({ line }, index): CoveredPart => {
          const number = index + 1;
          const count = passes.get(passOfRule(decisionId, number)) ?? 0;
          return { kind: 'rule', id: `${decisionId} ${number}`, line, passes: count };
        });
    });
}

/**
 * Returns all descendants of an element in document order. It iterates instead of recursing, because files may be deeply nested.
 */
function elementsIn(root: XmlElement): readonly XmlElement[] {
  const found: XmlElement[] = [];
  const waiting = [...root.children].reverse();
  for (let element = waiting.pop(); element !== undefined; element = waiting.pop()) {
    found.push(element);
    for (const child of [...element.children].reverse()) waiting.push(child);
  }
  return found;
}
