/**
 * Generates the variables that clients and workers send in a simulation. They follow the project's contract if it declares them,
 * and are otherwise guessed from the model's expressions.
 */
import { USER_TASK_JOB_TYPE } from '@grevy/bpmn';
import type { Payload } from '@grevy/bpmn/data-flow';
import { EXACT_JSON, type JsonObject } from '@grevy/client';
import { CAMUNDA_VARIABLE } from '@grevy/feel';
import type { JobValue } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { LoadedContract } from '../contract/load-contract.js';
import { RefusedStep } from '../scenario/scenario-engine.js';
import type { ModelValues } from './model-values.js';
import type { Random } from './values/domain.js';

/** Generates the variables, as JSON text, that clients and workers send during one simulated path through a process. */
export class SentVariables {
  /**
   * The names of the variables that the contract declares. Where the contract says nothing about a job or a message, the
   * variables that are guessed for it must not include these names.
   */
  readonly #declaredNames = new Set<string>();

  constructor(
    private readonly values: ModelValues,
    private readonly contract: LoadedContract | undefined,
    private readonly random: Random,
  ) {}

  isDeclared(name: string): boolean {
    return this.#declaredNames.has(name);
  }

  ofStart(
    section: 'processes' | 'messages' | 'signals',
    name: string,
    elementId: string | undefined,
  ): string {
    const payload = this.contract?.[section].get(name);
    return EXACT_JSON.stringify(
      payload === undefined
        ? this.values.startVariables(elementId, this.random)
        : { ...this.values.valuesOf([CAMUNDA_VARIABLE], this.random), ...this.#declared(payload, elementId) },
    );
  }

  ofEvent(section: 'messages' | 'signals', name: string, elementId = ''): string {
    return this.#result(this.contract?.[section].get(name), elementId);
  }

  ofJob({ type, elementId }: JobValue): string {
    if (type === USER_TASK_JOB_TYPE) return this.#result(this.contract?.userTasks.get(elementId), elementId);
    const payload = this.contract?.jobs.get(type)?.returns;
    // If the contract declares the job's result, no element id is passed. With the id, a listener job of a user task would also
    // get the values of that task's form.
    return this.#result(payload, payload === undefined ? elementId : '');
  }

  ofError({ type }: JobValue, errorCode: string): string {
    return EXACT_JSON.stringify(this.#declared(this.contract?.jobs.get(type)?.throws.get(errorCode)));
  }

  #result(payload: Payload | undefined, elementId: string): string {
    const { values, random } = this;
    if (this.contract === undefined) return EXACT_JSON.stringify(values.resultVariables(elementId, random));
    if (payload !== undefined || values.hasForm(elementId))
      return EXACT_JSON.stringify(this.#declared(payload, elementId));
    return EXACT_JSON.stringify(values.variablesBesides(this.#declaredNames, elementId, random));
  }

  #declared(payload: Payload | undefined, elementId = ''): JsonObject {
    const { values, contract, random } = this;
    try {
      const drawn =
        payload && contract?.drawVariables(payload.schema, random, (path) => values.valueAt(path, random));
      const variables = { ...values.formVariables(elementId, random), ...drawn };
      for (const name of Object.keys({ ...payload?.schema.properties, ...variables }))
        this.#declaredNames.add(name);
      return variables;
    } catch (error) {
      throw new RefusedStep(`${contract?.file}:${payload?.line}: ${messageOf(error)}`);
    }
  }
}
