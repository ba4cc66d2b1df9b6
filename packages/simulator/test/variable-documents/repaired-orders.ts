/** A scenario with each repair that reads or changes the variables of a start. A random scenario has only some of them. */
import { ADMINISTRATOR, type Json } from '../../src/explorer/product.js';
import type { Scenario, Step } from '../../src/explorer/scenario.js';

/** Each word occurs in one variable that the scenario leaves unchanged. Only the first is in a block of values. */
export const UNCHANGED_WORDS = ['mark-oldest', 'mark-newest'];

const model = (version: number) => `process order platform=8.9.0
  start: startEvent
  check: serviceTask type=check in.payer="=customer.name"
  ship${version}: serviceTask type=ship
  end: endEvent
  f1: start -> check
  f2: check -> ship${version}
  f3: ship${version} -> end`;

const steps: Step[] = [];

/** @returns the beginning of the step's placeholders */
function add(step: Omit<Step, 'id'>): string {
  return `$${steps.push({ id: steps.length + 1, ...step })}`;
}

const deploy = (version: number) =>
  add({
    kind: 'deploy',
    caller: ADMINISTRATOR,
    api: 'rest',
    files: [{ name: 'order.bpmn', text: model(version) }],
  });

function call(operation: string, key?: string, body: Json = {}): string {
  const [, name] = /\{(\w+)\}/.exec(operation) ?? [];
  const request = {
    api: 'rest',
    operation,
    ...(name && { path: { [name]: key } }),
    ...(!operation.startsWith('GET') && { body }),
  };
  return add({ kind: 'call', caller: ADMINISTRATOR, request });
}

function start(variables: Json) {
  const step = call('POST /process-instances', undefined, { processDefinitionId: 'order', variables });
  return { key: `${step}.processInstance.0`, job: `${step}.job.0` };
}

/** The value of `iban` occurs again in `note`, where a mask has to hide it too. */
const order = (number: number) => ({
  iban: `DE0212030000000020205${number}`,
  note: `Pay to DE0212030000000020205${number}`,
  customer: { name: `Customer ${number}`, city: 'Ulm' },
  total: 10.5 * number,
  items: ['a', number],
  terms: 'long '.repeat(250),
});

function readEverything(): void {
  call('POST /variables/search');
  call('POST /incidents/search');
  add({ kind: 'inspect' });
}

const OWN = 'POST /grevy/process-instances/{processInstanceKey}';

deploy(1);
start({ ...order(0), reference: UNCHANGED_WORDS[0] });
const [corrected, migrated, restarted, erased, completed] = [1, 2, 3, 4, 5].map((number) =>
  start(order(number)),
);
const failure = call('POST /jobs/{jobKey}/failure', corrected.job, {
  retries: 0,
  errorMessage: `Unknown: ${order(1).iban}`,
});
readEverything();

call('POST /grevy/incidents/{incidentKey}/correction', `${failure}.incident.0`, {
  edits: [
    { path: 'customer.name', value: 'Ann', scopeKey: corrected.key },
    { path: 'items', unset: true, scopeKey: corrected.key },
  ],
});
call('PATCH /jobs/{jobKey}', corrected.job, { changeset: { retries: 1 } });
call('POST /incidents/{incidentKey}/resolution', `${failure}.incident.0`);
add({ kind: 'restart', isKilled: true });
call('POST /process-instances/{processInstanceKey}/migration', migrated.key, {
  targetProcessDefinitionKey: `${deploy(2)}.processDefinition.0`,
  mappingInstructions: [{ sourceElementId: 'check', targetElementId: 'check' }],
});
call('POST /jobs/{jobKey}/completion', migrated.job, {
  variables: { total: 0, iban: 'DE89370400440532013000' },
});
for (const { key } of [restarted, erased])
  call('POST /process-instances/{processInstanceKey}/cancellation', key);
call('POST /jobs/{jobKey}/completion', `${call('POST /jobs/{jobKey}/completion', completed.job)}.job.0`);
for (const action of ['restart-dry-run', 'restart']) {
  call(`${OWN}/${action}`, restarted.key);
  call(`${OWN}/${action}`, completed.key, { from: 'BEGINNING' });
}
call(`${OWN}/erasure`, erased.key);
readEverything();

add({ kind: 'restart', isKilled: false });
for (const type of ['check', 'ship'])
  call('POST /jobs/activation', undefined, {
    type,
    timeout: 60_000,
    maxJobsToActivate: 10,
    requestTimeout: -1,
  });
start({ ...order(6), ...order(7), a: 1, b: 2, c: 3, d: 4 });
start({ reference: UNCHANGED_WORDS[1], customer: { name: 'Bo' } });
readEverything();

export const REPAIRED_ORDERS: Scenario = {
  seed: 1,
  installation: { brokers: 1, partitions: 1, hasAuthorizations: false, hasTenants: false },
  steps,
};
