/**
 * Counts from an engine's records how often each element, sequence flow, gateway choice and decision rule was passed, per
 * deployed file. The models are not parsed here, so that tests stay fast.
 */
import { consumerFilter, type AnyRecord, type Key, type RecordFor, type RecordOf } from '@grevy/protocol';

export interface PassedFile {
  /** The name under which the file was deployed. */
  readonly name: string;
  readonly content: Uint8Array;
  /** The pass counts, keyed by the strings that the `passOf…` functions return. */
  readonly passes: ReadonlyMap<string, number>;
}

/** Returns the key of an element's pass count. A space is a safe separator, because XML ids contain none. */
export const passOfElement = (elementId: string): string => `element ${elementId}`;
export const passOfFlow = (flowId: string): string => `flow ${flowId}`;
/** Returns the key that counts one combination of flows which a conditional gateway has taken. */
export const passOfChoice = (gatewayId: string, flowIds: readonly string[]): string =>
  `choice ${[gatewayId, ...flowIds].join(' ')}`;
/** Returns the key of a decision rule's pass count. `ruleIndex` starts at 1. */
export const passOfRule = (decisionId: string, ruleIndex: number): string =>
  `rule ${decisionId} ${ruleIndex}`;

const isCovered = consumerFilter('coverage');

export function passedFiles(records: readonly AnyRecord[]): readonly PassedFile[] {
  const counter = new PassCounter();
  for (const record of records) if (record.recordType === 'EVENT' && isCovered(record)) counter.count(record);
  return counter.files;
}

interface Choice {
  readonly sourceRecordPosition: number;
  readonly definitionKey: Key;
  readonly gatewayId: string;
  readonly flowIds: string[];
}

const CHOOSING: ReadonlySet<string> = new Set(['EXCLUSIVE_GATEWAY', 'INCLUSIVE_GATEWAY']);

class PassCounter {
  readonly #files = new Map<string, PassedFile & { readonly passes: Map<string, number> }>();
  /** The pass counts, keyed by the key of the process or of the decision requirements. */
  readonly #byDefinition = new Map<Key, Map<string, number>>();
  #choice: Choice | undefined;

  get files(): readonly PassedFile[] {
    this.#endChoice();
    return [...this.#files.values()];
  }

  count(record: RecordFor<'coverage'>): void {
    switch (record.valueType) {
      case 'PROCESS':
        if (record.intent === 'CREATED') this.#define(record.value.processDefinitionKey, record.value);
        break;
      case 'DECISION_REQUIREMENTS':
        if (record.intent === 'CREATED') this.#define(record.value.decisionRequirementsKey, record.value);
        break;
      case 'PROCESS_INSTANCE':
        this.#countElement(record);
        break;
      case 'INCIDENT':
        // A gateway that finds no flow has evaluated all its conditions to false, so the incident counts as a choice of no flows.
        if (record.intent === 'CREATED' && record.value.errorType === 'CONDITION_ERROR') {
          this.#add(record.value.processDefinitionKey, passOfChoice(record.value.elementId, []));
        }
        break;
      case 'DECISION_EVALUATION':
        for (const { decisionId, matchedRules } of record.value.evaluatedDecisions) {
          for (const { ruleIndex } of matchedRules) {
            this.#add(record.value.decisionRequirementsKey, passOfRule(decisionId, ruleIndex));
          }
        }
        break;
      default:
        return record satisfies never;
    }
  }

  /** Registers a definition. The processes of one file share the same pass counts. */
  #define(key: Key, { resourceName: name, resource }: { resourceName: string; resource: Uint8Array }): void {
    const identity = `${name}\n${Buffer.from(resource).toString('latin1')}`;
    const file = this.#files.get(identity) ?? { name, content: resource, passes: new Map<string, number>() };
    this.#files.set(identity, file);
    this.#byDefinition.set(key, file.passes);
  }

  #countElement({ intent, value, sourceRecordPosition }: RecordOf<'PROCESS_INSTANCE'>): void {
    const { processDefinitionKey: definitionKey, elementId, bpmnElementType } = value;
    // A multi-instance body is not counted, because it has the same id as its inner activity.
    if (intent === 'ELEMENT_ACTIVATED' && bpmnElementType !== 'MULTI_INSTANCE_BODY') {
      this.#add(definitionKey, passOfElement(elementId));
    }
    if (intent === 'ELEMENT_COMPLETED' && CHOOSING.has(bpmnElementType)) {
      this.#endChoice();
      this.#choice = { sourceRecordPosition, definitionKey, gatewayId: elementId, flowIds: [] };
    }
    if (intent === 'SEQUENCE_FLOW_TAKEN') {
      this.#add(definitionKey, passOfFlow(elementId));
      // A gateway's flows are taken by the same command that completes it. A flow therefore belongs to the last gateway if both
      // records have the same source position.
      if (this.#choice?.sourceRecordPosition === sourceRecordPosition) this.#choice.flowIds.push(elementId);
    }
  }

  #endChoice(): void {
    if (this.#choice === undefined) return;
    const { definitionKey, gatewayId, flowIds } = this.#choice;
    this.#add(definitionKey, passOfChoice(gatewayId, flowIds));
    this.#choice = undefined;
  }

  #add(definitionKey: Key, pass: string): void {
    const passes = this.#byDefinition.get(definitionKey);
    passes?.set(pass, (passes.get(pass) ?? 0) + 1);
  }
}
