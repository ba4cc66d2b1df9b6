/** What an operation does to one of its items: a command, as a client would send it. */
import { type GatewayServices, rpcs } from '@grevy/gateway';
import type { BatchOperationItem, ReadModel } from '@grevy/read-model';
import { backgroundCaller } from '../background-caller.js';
import { int64Of } from '../gateway-messages.js';
import type { Positions } from '../positions.js';
import { modifyProcessInstance, simpleMove } from '../process-instances/modification.js';
import type { BatchPlan } from './plan.js';

/**
 * @param reached is told how far the commands have come
 * @throws GrpcError with the reason why the item cannot be changed
 */
export async function execute(
  { action, callerTenants: tenants, sender }: BatchPlan,
  { itemKey, processInstanceKey }: BatchOperationItem,
  readModel: ReadModel,
  gateway: GatewayServices,
  reached: Positions,
): Promise<void> {
  const caller = backgroundCaller({ tenants, sender }, reached);
  const instance = { processInstanceKey: int64Of(processInstanceKey) };
  switch (action.type) {
    case 'CANCEL_PROCESS_INSTANCE':
      await rpcs.cancelProcessInstance.handle(instance, caller, gateway);
      return;
    case 'RESOLVE_INCIDENT': {
      const incident = await readModel.find('incidents', itemKey, undefined);
      const jobKey = incident?.['jobKey'];
      // Without retries the incident would come back at once.
      if (incident?.['errorType'] === 'JOB_NO_RETRIES' && typeof jobKey === 'string') {
        await rpcs.updateJobRetries.handle({ jobKey: int64Of(jobKey), retries: 1 }, caller, gateway);
      }
      await rpcs.resolveIncident.handle({ incidentKey: int64Of(itemKey) }, caller, gateway);
      return;
    }
    case 'MODIFY_PROCESS_INSTANCE': {
      const moveInstructions = action.moves.map((move) =>
        simpleMove(move.sourceElementId, move.targetElementId),
      );
      const instruction = {
        operationReference: undefined,
        activateInstructions: undefined,
        terminateInstructions: undefined,
        moveInstructions,
      };
      await modifyProcessInstance(processInstanceKey, instruction, async () => readModel, caller, gateway);
      return;
    }
    case 'MIGRATE_PROCESS_INSTANCE': {
      const { targetProcessDefinitionKey, mappingInstructions } = action.migrationPlan;
      const migrationPlan = {
        targetProcessDefinitionKey: int64Of(targetProcessDefinitionKey),
        mappingInstructions,
      };
      await rpcs.migrateProcessInstance.handle({ ...instance, migrationPlan }, caller, gateway);
      return;
    }
    case 'DELETE_PROCESS_INSTANCE': {
      const [kept] = await readModel.batchOperations.deleteHistory([processInstanceKey]);
      if (kept !== undefined) throw new Error('The process instance is running, or is not there any more');
      return;
    }
    case 'DELETE_DECISION_INSTANCE':
      await readModel.batchOperations.deleteDecisionInstances([itemKey]);
  }
}
