import type { GrevyClient } from 'grevy/client';
import type { Payroll } from './payroll.js';

/** Opens a worker for each type of job in the models, for all tenants of the account. The workers run until the client is closed. */
export function openWorkers(client: GrevyClient, payroll: Payroll): void {
  // A task listener. The server tells it who tries to complete the task, and who has started the claim.
  client.openWorker({
    type: 'forbid-own-approval',
    tenantFilter: 'ASSIGNED',
    handler: async ({ userTask }, context) => {
      const { actor, startedBy } = userTask ?? {};
      // If either user is unknown, deny the approval, because they could be the same person.
      const denied = actor === undefined || startedBy === undefined || actor === startedBy;
      await context.complete(undefined, {
        denied,
        deniedReason:
          startedBy === undefined
            ? 'It is not known who has submitted this claim.'
            : 'Somebody else has to decide on this claim.',
      });
    },
  });

  client.openWorker({
    type: 'pay-claim',
    tenantFilter: 'ASSIGNED',
    handler: async ({ processInstanceKey }, context) => {
      const { employee, amount } = context.variables;
      // The server validates the input of requesters and clerks against the forms, but an operator or a program can send any
      // value.
      if (typeof employee !== 'string' || typeof amount !== 'number' || amount <= 0) {
        // A retry cannot help. With no retries left, the claim gets an incident and waits for an operator.
        await context.fail({ errorMessage: `Cannot pay the amount ${amount} to ${employee}`, retries: 0 });
        return;
      }
      // If this throws, the job is retried.
      await payroll.pay(processInstanceKey, { employee, amount });
      await context.complete();
    },
  });
}
