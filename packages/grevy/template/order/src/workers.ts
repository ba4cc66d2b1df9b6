import type { GrevyClient } from 'grevy/client';

/** Opens a worker for each type of job in the models, for all tenants of the account. The workers run until the client is closed. */
export function openWorkers(client: GrevyClient): void {
  client.openWorker({
    type: 'charge-card',
    tenantFilter: 'ASSIGNED',
    handler: async (_job, context) => {
      const { total } = context.variables;
      // The server does not enforce the contract, so another program can send any value.
      if (typeof total !== 'number' || total <= 0) {
        // A retry cannot help. With no retries left, the instance gets an incident and waits for a person.
        const errorMessage = `The total must be a positive number, but is ${total}`;
        await context.fail({ errorMessage, retries: 0 });
        return;
      }
      // Call your payment provider here. If that throws, the job is retried.
      await context.complete({ charged: total });
    },
  });
}
