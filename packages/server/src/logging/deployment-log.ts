/** Says in the log of the server what a deployed model has that means nothing here, whichever client has deployed it. */
import type { BrokerLogger } from '@grevy/broker';
import type { Bus, CommandOutcome, CommandRequest, CommandTarget, ValueOf, ValueType } from '@grevy/protocol';
import { modelNotes } from './model-notes.js';

/** The same bus, which looks at what is deployed over it. */
export function busWithDeploymentLog(bus: Bus & CommandTarget, logger: BrokerLogger): Bus & CommandTarget {
  const look = (request: Pick<CommandRequest, 'valueType'>, outcome: CommandOutcome): void => {
    if (outcome.kind === 'accepted' && isDeployment(request)) report(request.value, logger);
  };
  return {
    topology: () => bus.topology(),
    onTopologyChange: (listener) => bus.onTopologyChange(listener),
    onJobsAvailable: (listener) => bus.onJobsAvailable(listener),
    openJobStream: (spec, push) => bus.openJobStream(spec, push),
    send<V extends ValueType>(request: CommandRequest<V>, timeoutMs: number): Promise<CommandOutcome> {
      const sent = bus.send(request, timeoutMs);
      if (request.valueType !== 'DEPLOYMENT') return sent;
      return sent.then((outcome) => {
        look(request, outcome);
        return outcome;
      });
    },
    submit: (request, respond) =>
      bus.submit(request, (outcome) => {
        look(request, outcome);
        respond(outcome);
      }),
    forget: (requestId) => bus.forget(requestId),
  };
}

function isDeployment(request: Pick<CommandRequest, 'valueType'>): request is CommandRequest<'DEPLOYMENT'> {
  return request.valueType === 'DEPLOYMENT';
}

function report({ resources }: ValueOf<'DEPLOYMENT'>, logger: BrokerLogger): void {
  for (const { resourceName, resource } of resources) {
    for (const note of modelNotes(resource)) {
      // Line breaks in a name would look like lines of their own.
      logger.warn({ resourceName }, `Deployed ${JSON.stringify(resourceName)} ${note}`);
    }
  }
}
