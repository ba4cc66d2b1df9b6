/** Starts a process instance at each conditional start event whose condition the variables meet (spec 30 §3.3). */
import { type ConditionalEvaluationValue, type Key, NO_KEY, perResource } from '@grevy/protocol';
import type { UnaryCommand } from '../command.js';
import { rejected } from '../errors.js';
import { definitionKeyOf, type GivenKey, givenKeyText } from '../given-key.js';
import { warnOfIgnoredKey } from '../idempotency-keys.js';
import { parseNewVariables } from '../variables.js';
import { newCommand } from '../routing/record-command.js';

export interface EvaluateConditional {
  /** The process definition to evaluate. If undefined, the latest version of every process is evaluated. */
  readonly processDefinitionKey: GivenKey | undefined;
  readonly variables: string;
  readonly tenantId: string;
}

export interface ConditionalEvaluation {
  readonly key: Key;
  readonly tenantId: string;
  readonly processInstances: ConditionalEvaluationValue['startedProcessInstances'];
}

export const evaluateConditional: UnaryCommand<EvaluateConditional, ConditionalEvaluation> = {
  permission: perResource('PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE'),
  execute: async (request, caller, services) => {
    const { commands, tenants, settings } = services;
    warnOfIgnoredKey(caller, services);
    const variables = parseNewVariables(request.variables, caller.access, settings);
    const tenantId = tenants.ofRequest('EvaluateConditional', request.tenantId, caller.access);
    const givenKey = request.processDefinitionKey ?? NO_KEY;
    const processDefinitionKey = definitionKeyOf(givenKey, '');
    if (processDefinitionKey === undefined) {
      throw rejected({
        intent: 'EVALUATE',
        rejectionType: 'NOT_FOUND',
        reason:
          `Expected to evaluate conditional start events of process definition with key ` +
          `'${givenKeyText(givenKey)}', but no such process definition was found`,
      });
    }
    const command = newCommand('CONDITIONAL_EVALUATION', 'EVALUATE', {
      processDefinitionKey,
      variables,
      tenantId,
    });
    const { key, value } = await commands.sendTo(await commands.nextPartition(caller), command, caller);
    return { key, tenantId, processInstances: value.startedProcessInstances };
  },
};
