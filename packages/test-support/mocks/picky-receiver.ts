// The receiver of a webhook exporter that reports new instances. It refuses every message until it is told otherwise.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { chargeProcess } from '../models/charge-process.js';
import { GatewayCalls } from '../gateway/gateway-calls.js';

export async function pickyReceiver() {
  const receiver = { status: 422, events: 0 };
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      if (receiver.status === 204) receiver.events += Number(/"count":(\d+)/.exec(body)?.[1]);
      response.writeHead(receiver.status).end();
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  const env = {
    ZEEBE_BROKER_EXPORTERS_HOOK_CLASSNAME: 'io.grevy.exporter.WebhookExporter',
    ZEEBE_BROKER_EXPORTERS_HOOK_ARGS_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    ZEEBE_BROKER_EXPORTERS_HOOK_ARGS_EVENTS: 'PROCESS_INSTANCE_CREATION.CREATED',
    ZEEBE_BROKER_EXPORTERS_HOOK_ARGS_GROUPINGMS: '1',
    GREVY_EXPORTING_REFUSEDRECORDTRIES: '1',
    MANAGEMENT_ENDPOINT_EXPORTING_ENABLED: 'true',
  };
  return Object.assign(receiver, { env });
}

export async function createInstances(address: string, count: number, variables = {}): Promise<void> {
  const calls = new GatewayCalls(address);
  const content = Buffer.from(chargeProcess('order'));
  await calls.call('DeployResource', { resources: [{ name: 'order.bpmn', content }] });
  const request = { bpmnProcessId: 'order', version: -1, variables: JSON.stringify(variables) };
  for (let created = 0; created < count; created++)
    await calls.callOnceDeployed('CreateProcessInstance', request);
  calls.close();
}
