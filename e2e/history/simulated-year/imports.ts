// The year begins with a move from another server, whose history then arrives day by day.
import { applyState, exportState, importCall } from '@grevy/test-support/rest/import-calls';
import { startServer } from '@grevy/test-support/server/running-server';
import { Api, CREDENTIALS } from './api.js';
import { PARTITIONS, startEndlessInstance } from './working-day.js';

export async function importEndlessInstance(api: Api): Promise<string> {
  const source = await startServer(['--ephemeral'], {
    ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: String(PARTITIONS),
  });
  try {
    const key = await startEndlessInstance(new Api(source));
    const target = { ...api.server, headers: CREDENTIALS };
    await applyState(target, await exportState(source));
    await importCall(target, 'release', { bundleId: 'bundle' });
    return key;
  } finally {
    await source.stop('SIGKILL');
  }
}

/** Imports an ended instance of a process that the server has never had. */
export async function importHistory(api: Api, day: number, endedMs: number): Promise<void> {
  const [processDefinitionKey, key, variableKey] = [0, 1, 2].map((index) =>
    String(2 ** 51 + 1_000 + 3 * day + index),
  );
  const name = `past-${day}`;
  const process = { bpmnProcessId: name, processDefinitionKey };
  const instance = { ...process, processInstanceKey: key };
  const entries = [
    { type: 'PROCESS', value: { ...process, version: 1, resourceName: name } },
    {
      type: 'ELEMENT_INSTANCE',
      key,
      startedMs: endedMs,
      endedMs,
      value: { ...instance, version: 1, elementId: name, bpmnElementType: 'PROCESS' },
    },
    { type: 'SEQUENCE_FLOW', key, processDefinitionKey, elementId: `flow-${day}` },
    { type: 'VARIABLE', key: variableKey, value: { ...instance, scopeKey: key, name, value: '1' } },
  ];
  await api.post('/grevy/import/history', { entries });
  await api.first('/variables/search', { filter: { name } });
}
