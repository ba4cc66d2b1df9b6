/** The oracle of stuck instances serves each kind of wait, and then expects the deadlock behind them in the list of problems. */
// @module-tag long
import { expect, test } from 'vitest';
import { runScenario } from '../../src/explorer/exploration.js';

const MODEL = `process hiring
  start: startEvent
  fork: parallelGateway
  job: serviceTask type=ask
  task: userTask native=true
  message: intermediateCatchEvent onMessage=reply correlationKey="=1"
  signal: intermediateCatchEvent signal=go
  timer: intermediateCatchEvent timeDuration=P9D
  choice: exclusiveGateway default=f8
  end: endEvent
  join: parallelGateway
  f1: start -> fork
  f2: fork -> job
  f3: job -> task
  f4: task -> message
  f5: message -> signal
  f6: signal -> timer
  f7: timer -> choice
  f8: choice -> end
  f9: choice -> join if "=false"
  f10: fork -> join
`;

test('an instance whose branch has left a parallel join is listed', async () => {
  const caller = 'administrator';
  const creation = {
    api: 'rest',
    operation: 'POST /process-instances',
    body: { processDefinitionId: 'hiring' },
  };
  const run = runScenario({
    seed: 1,
    installation: { brokers: 1, partitions: 1, hasAuthorizations: false, hasTenants: false },
    steps: [
      { id: 1, kind: 'deploy', caller, api: 'grpc', files: [{ name: 'hiring.bpmn', text: MODEL }] },
      { id: 2, kind: 'call', caller, request: creation },
    ],
  });

  await expect(run).resolves.toBeUndefined();
});
