// Runs real models with connectors against a Grevy in the test's process. Their targets are servers on loopback.
import { GrevyClient } from '@grevy/client';
import { vi } from 'vitest';
import { startEmbeddedApi } from '../server/embedded-api.js';
import { RestGateway } from '../../connectors/src/gateway/rest-gateway.js';
import { type ConnectorsOptions, startConnectors } from '../../connectors/src/index.js';
import { processXml, type Task, taskExtensions } from './connector-models.js';
import { loopbackResolver } from '../network/loopback-target.js';

export { escapeXml, processXml, type Task, taskExtensions } from './connector-models.js';
export { loopbackResolver, type ReceivedRequest, startTarget } from '../network/loopback-target.js';

export interface InstanceEnd {
  readonly processInstanceKey: string;
  /** Those of the process; with an incident also the local ones, such as `error`. */
  readonly variables: Record<string, unknown>;
  /** Its message, if the instance has got one. */
  readonly incident: string | undefined;
}

/** Share one in a file. Loopback is allowed unless `allow` says otherwise; secrets come from `environment`. */
export async function startHarness(
  options: ConnectorsOptions = {},
  server: Parameters<typeof startEmbeddedApi>[0] = {},
) {
  const api = await startEmbeddedApi({ partitionCount: 1, ...server });
  const clientOptions = {
    address: api.gatewayAddress,
    restAddress: api.restAddress,
    environment: {},
  };
  const client = new GrevyClient(clientOptions);
  const rest = new RestGateway(client.settings);
  const logLines: string[] = [];
  const write = (line: string) => void logLines.push(line);
  const connectorOptions: ConnectorsOptions = {
    client: clientOptions,
    allow: ['127.0.0.1'],
    environment: {},
    resolve: loopbackResolver,
    log: { debug: write, info: write, warn: write, error: write },
    ...options,
  };
  const connectors = await startConnectors(connectorOptions);
  let processes = 0;

  const search = async (resource: string, filter: object): Promise<unknown[]> => {
    const query = resource === 'variables' ? '?truncateValues=false' : '';
    return (await rest.post<{ items: unknown[] }>(`/${resource}/search${query}`, { filter })).items;
  };
  const deploy = (xml: string) =>
    client.deployResource({ resources: [{ name: 'model.bpmn', content: Buffer.from(xml) }] });

  /** Waits until the instance has completed or has an incident. */
  const endOf = (processInstanceKey: string): Promise<InstanceEnd> =>
    vi.waitFor(
      async () => {
        const [incident] = await search('incidents', { processInstanceKey, state: 'ACTIVE' });
        const ended = await search('process-instances', { processInstanceKey, state: 'COMPLETED' });
        if (incident === undefined && ended.length === 0)
          throw new Error(`The instance still runs. ${logLines.join('\n')}`);
        const found = await search('variables', {
          processInstanceKey,
          ...(!incident && { scopeKey: processInstanceKey }),
        });
        const variables = Object.fromEntries(
          found.map(({ name, value }) => [name, client.jsonMapper.parse(value)]),
        );
        return { processInstanceKey, variables, incident: incident?.errorMessage };
      },
      { timeout: 20_000, interval: 10 },
    );

  /** Deploys a process of these elements and starts an instance. */
  const start = async (elements: string, variables: object = {}, beside = '') => {
    const bpmnProcessId = `process-${++processes}`;
    await deploy(processXml(bpmnProcessId, elements, beside));
    return (await client.createProcessInstance({ bpmnProcessId, variables })).processInstanceKey;
  };

  /** Starts a process of the one task `task`. A BPMN error ends it with the variables `caught` and those of the error's `detail`. */
  const startTask = (task: Task, variables: object = {}) =>
    start(
      `<bpmn:startEvent id="start"/><bpmn:sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
      <bpmn:serviceTask id="task">${taskExtensions(task)}</bpmn:serviceTask>
      <bpmn:boundaryEvent id="catch" attachedToRef="task"><bpmn:extensionElements><zeebe:ioMapping>
        <zeebe:output source="=true" target="caught"/><zeebe:output source="=detail" target="detail"/>
      </zeebe:ioMapping></bpmn:extensionElements><bpmn:errorEventDefinition/></bpmn:boundaryEvent>`,
      variables,
    );

  return {
    api,
    client,
    rest,
    connectors,
    connectorOptions,
    logLines,
    search,
    deploy,
    start,
    startTask,
    endOf,
    runTask: async (task: Task, variables: object = {}) => endOf(await startTask(task, variables)),
    async stop() {
      await connectors.stop(0);
      await client.close();
      rest.close();
      await api.stop();
    },
  };
}

export type Harness = Awaited<ReturnType<typeof startHarness>>;
