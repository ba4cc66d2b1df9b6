/** Lets a gateway read cases, tasks and the replies to messages from the read model. */
import type { CaseReader } from '@grevy/gateway';
import { type Permission, withAllPermissions } from '@grevy/protocol';
import {
  catchUp,
  equals,
  type Filter,
  formOfTask,
  IS_RUNNING,
  type LogEnds,
  variablesOfTask,
} from '@grevy/read-model';
import { gatewayErrorOf } from '../read-model/gateway-error.js';
import { forbiddenRead, type InstanceWaits } from './instance-waits.js';

const IS_ROOT: Filter = {
  kind: 'field',
  field: 'parentProcessInstanceKey',
  comparison: { operator: '$exists', value: false },
};

export function caseReaderOf(waits: InstanceWaits, logEnds: () => Promise<LogEnds>): CaseReader {
  const { readModel } = waits;
  return {
    async readCase(processInstanceKey, { fetchVariables }, access) {
      const result = await waits.wait({
        processInstanceKey,
        requestTimeout: 0,
        ask: ({ minPosition }) =>
          readModel.ask('case', { request: { processInstanceKey, fetchVariables }, minPosition }, access),
      });
      if (result?.kind === 'forbidden') throw forbidden('PROCESS_DEFINITION.READ_PROCESS_INSTANCE');
      return result?.kind === 'case' ? result : undefined;
    },

    async findCases({ processDefinitionId, businessId, tenantId }, access) {
      const ofTenant = tenantId === undefined ? [] : [equals('tenantId', tenantId)];
      const named = [
        equals('businessId', businessId),
        equals('processDefinitionId', processDefinitionId),
        IS_ROOT,
        ...ofTenant,
      ];
      const newest = async (limit: number, filters: readonly Filter[]) => {
        const sort = [
          { field: 'startDate', order: 'DESC' },
          { field: 'processInstanceKey', order: 'DESC' },
        ] as const;
        const query = {
          filter: { kind: 'all', filters },
          sort,
          page: { kind: 'offset', from: 0, limit },
          maxTotal: limit,
        } as const;
        const { items } = await readModel.search('process-instances', query, access);
        return items.map(({ processInstanceKey }) => processInstanceKey);
      };
      try {
        // Any partition may have the instance, because messages start instances and business IDs can be assigned later.
        await catchUp(readModel, await logEnds());
        const running = await newest(2, [...named, IS_RUNNING]);
        return running.length > 0 ? running : await newest(1, named);
      } catch (error) {
        throw gatewayErrorOf(error);
      }
    },

    async readTask(userTaskKey, access) {
      // A task has a key of its instance's partition, so it is read like an instance.
      const result = await waits.wait({
        processInstanceKey: userTaskKey,
        requestTimeout: 0,
        async ask({ minPosition }, partitionId) {
          if (!(await readModel.reached(partitionId, minPosition, 0))) return { kind: 'behind' } as const;
          const userTask = await readModel.find('user-tasks', userTaskKey, access);
          if (userTask === undefined) {
            const exists = await readModel.find('user-tasks', userTaskKey, withAllPermissions(access));
            return { kind: exists === undefined ? 'unknown' : 'forbidden' } as const;
          }
          const [form, variables] = await Promise.all([
            formOfTask(readModel, userTask, access),
            variablesOfTask(readModel, userTask, access),
          ]);
          return { kind: 'task', userTask, form: form?.content, variables } as const;
        },
      });
      if (result?.kind === 'forbidden') throw forbidden('PROCESS_DEFINITION.READ_USER_TASK');
      return result?.kind === 'task' ? result : undefined;
    },

    async awaitReply(request, access, signal) {
      const result = await waits.wait({
        ...request,
        signal,
        isEager: true,
        ask: (progress) => readModel.ask('reply', { request, ...progress }, access),
      });
      if (result?.kind === 'forbidden') throw forbidden('PROCESS_DEFINITION.READ_PROCESS_INSTANCE');
      return result?.kind === 'reply' ? result.reply : undefined;
    },
  };
}

function forbidden(missing: Permission): Error {
  return forbiddenRead(missing, "The ready role 'backend' has this permission.");
}
