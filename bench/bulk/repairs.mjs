// The CPU time of repairing one instance whose parallel loop has ITEMS waiting items, and ten times as many, through each
// interface. It includes the history that is written afterwards, and the command line's own process.
import { GrevyClient } from '@grevy/client';
import { modelToXml } from '../../packages/simulator/dist/model-language.js';
import { cpuMsOf } from '../harness/process-usage.mjs';
import { print } from '../harness/result.mjs';
import { NO_BACK_PRESSURE, runGrevy, startServer } from '../harness/server.mjs';
import { selected, sizeOf } from '../harness/settings.mjs';
import { round } from '../harness/statistics.mjs';

const ITEMS = sizeOf('ITEMS', 200);

// A periodic checkpoint would be added to whichever case it meets.
const server = await startServer({ env: { ...NO_BACK_PRESSURE, ZEEBE_BROKER_DATA_SNAPSHOTPERIOD: '1h' } });
const { address, restAddress } = server;
const client = new GrevyClient({ address, restAddress, requestTimeoutMs: 60_000 });
const grevy = (...args) => runGrevy([...args, '--address', address, '--rest-address', restAddress]);

async function rest(path, body) {
  const post = {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  };
  const response = await fetch(`http://${restAddress}/v2${path}`, body && post);
  const text = await response.text();
  if (!response.ok) throw new Error(`${path} responds with ${response.status}: ${text}`);
}

/** Each item has a local copy of `currency`, and passes its steps in the given order. */
async function deploy(first, second, type) {
  const model = `process order
    start: startEvent
    line: subProcess loop.inputCollection="=lines" loop.inputElement=line in.unit="=currency" {
      begin: startEvent
      price: scriptTask script="=line.quantity * 2" result=price
      ship: serviceTask type=${type} in.label="=unit + line.sku"
      f2: begin -> ${first}
      f3: ${first} -> ${second}
    }
    f1: start -> line`;
  const resources = [{ name: 'order.bpmn', content: Buffer.from(modelToXml(model)) }];
  return String((await client.deployResource({ resources })).deployments[0].process.processDefinitionKey);
}

const source = await deploy('price', 'ship', 'ship');
const reordered = { targetProcessDefinitionKey: await deploy('ship', 'price', 'ship') };
const target = { targetProcessDefinitionKey: await deploy('price', 'ship', 'send') };
const mappingInstructions = ['line', 'ship'].map((id) => ({ sourceElementId: id, targetElementId: id }));
const edits = [{ path: 'currency', value: 'CHF' }];

const CASES = {
  'edit rest': (key) => rest(`/grevy/element-instances/${key}/variable-edits`, { edits }),
  'edit client': (key) => client.editVariables({ elementInstanceKey: key, edits }),
  'edit command': (key) => grevy('set-variables', key, '--set', 'currency=CHF'),
  'conflicts rest': (key) =>
    rest('/grevy/process-instances/migration-dry-run', { ...reordered, filter: { processInstanceKey: key } }),
  'migrate grpc': (key) =>
    client.migrateProcessInstance({
      processInstanceKey: key,
      migrationPlan: { ...target, mappingInstructions },
    }),
  'migrate rest': (key) => rest(`/grevy/process-instances/${key}/migration`, target),
  'migrate command': (key) => grevy('migrate', key, '--yes'),
  'restart rest': (key) => rest(`/grevy/process-instances/${key}/restart`, { rerunElementIds: ['line'] }),
  'restart command': (key) => grevy('restart', key, '--rerun', 'line', '--yes'),
  'suspend rest': (key) => rest(`/process-instances/${key}/suspension`, {}),
  'suspend client': (key) => client.suspendProcessInstance({ processInstanceKey: key }),
  'suspend command': (key) => grevy('suspend', key),
  'skip rest': (key) => rest(`/grevy/element-instances/${key}/row-skip`, { path: 'lines[2]' }),
  'skip client': (key) => client.skipRow({ elementInstanceKey: key, path: 'lines[2]' }),
  'skip command': (key) => grevy('skip', key, 'lines[2]'),
  'events rest': (key) => rest(`/grevy/process-instances/${key}/events`),
  'events command': (key) => grevy('instance', key),
};

const endedChildrenMs = () => cpuMsOf(process.pid, { withEndedChildren: true }) - cpuMsOf(process.pid);

async function cpuOf(name, repair, items) {
  const lines = Array.from({ length: items }, (_, index) => ({ sku: `sku-${index}`, quantity: index }));
  const variables = { lines, currency: 'EUR' };
  const { processInstanceKey } = await client.createProcessInstance({
    processDefinitionKey: source,
    variables,
  });
  await server.whenQuiet();
  if (name.startsWith('restart')) {
    await client.cancelProcessInstance({ processInstanceKey });
    await server.whenQuiet();
  }
  const [serverMs, commandMs] = [server.cpuMs, endedChildrenMs()];
  await repair(String(processInstanceKey));
  await server.whenQuiet();
  const figures = { serverMs: server.cpuMs - serverMs, commandMs: endedChildrenMs() - commandMs };
  console.error(name, items, JSON.stringify(figures));
  return figures;
}

const results = {};
for (const [name, repair] of selected(Object.entries(CASES))) {
  const [usual, tenfold] = [await cpuOf(name, repair, ITEMS), await cpuOf(name, repair, 10 * ITEMS)];
  // Linux counts CPU time in steps of 10 ms.
  const totalOf = ({ serverMs, commandMs }) => Math.max(serverMs + commandMs, 10);
  results[name] = { usual, tenfold, factor: round(totalOf(tenfold) / totalOf(usual)) };
}
await client.close();
await server.stop();
print({ items: ITEMS, ...results });
