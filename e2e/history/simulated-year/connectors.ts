// The connectors receive an e-mail and a webhook call on each day, both with a document, and call a service for each.
import { processXml, taskExtensions } from '@grevy/test-support/connectors/connector-models';
import { PASSWORD, startImapServer } from '@grevy/test-support/connectors/imap-server';
import { message, startEvent, webhook } from '@grevy/test-support/connectors/inbound-models';
import { startTarget } from '@grevy/test-support/network/loopback-target';
import { startProgram } from '@grevy/test-support/processes/run-program';
import { expect, onTestFinished } from 'vitest';
import { type Api, EVENTUALLY, formOf } from './api.js';

const mailOf = (subject: string) =>
  [
    `From: ada@example.com\r\nSubject: ${subject}\r\nMessage-ID: <${subject}@example.com>\r\nMIME-Version: 1.0`,
    'Content-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\nContent-Type: application/pdf',
    `Content-Disposition: attachment; filename=a.pdf\r\n\r\n${subject}\r\n--b--\r\n`,
  ].join('\r\n');

function modelsOf(day: number, imapPort: number, url: string) {
  const mailbox = {
    'inbound.type': 'io.camunda:connector-email-inbound:1',
    'authentication.type': 'simple',
    'authentication.username': 'office',
    'authentication.password': '{{secrets.MAIL}}',
    'data.imapConfig.imapHost': '127.0.0.1',
    'data.imapConfig.imapPort': String(imapPort),
    'data.imapConfig.imapCryptographicProtocol': 'NONE',
    'data.pollingWaitTime': 'PT1S',
    'data.pollingConfig.handlingStrategy': 'DELETE',
    activationCondition: '=subject != "advertisement"',
    resultVariable: 'event',
  };
  const call = `<bpmn:sequenceFlow id="flow" sourceRef="start" targetRef="call"/><bpmn:serviceTask id="call">
    ${taskExtensions({ type: 'io.camunda:http-json:1', inputs: { url: `${url}/${day}` } })}</bpmn:serviceTask>`;
  const hook = webhook(`hook-${day}`, { resultVariable: 'event' });
  return {
    'mail.bpmn': processXml('mail', startEvent('start', mailbox, 'mail') + call, message('mail')),
    'hook.bpmn': processXml(`hook-${day}`, startEvent('start', hook) + call),
  };
}

export async function startConnectors(api: Api, env: Record<string, string>) {
  const [imap, service] = await Promise.all([startImapServer(), startTarget(() => ({}))]);
  onTestFinished(() => Promise.all([imap.stop(), service.close()]));
  const receive = (subject: string) =>
    imap.asUser('office', (client) => client.append('INBOX', mailOf(subject)));
  const deploy = (day: number) => api.deploy(modelsOf(day, imap.port, service.url));
  let deployed = await deploy(0);
  // No process takes this e-mail, so it is tried again after each deployment.
  await receive('advertisement');

  const flags = ['--webhook-port', '0', '--management-port', '0', '--listed-only', '--allow', '127.0.0.1'];
  for (const type of ['http-json', 'webhook', 'connector-email-inbound'])
    flags.push('--type', `io.camunda:${type}:1`);
  const child = startProgram(
    'grevy',
    ['connectors', '--rest-address', `http://${api.server.restAddress}`, ...flags],
    {
      ...env,
      ZEEBE_ADDRESS: api.server.address,
      ZEEBE_INSECURE_CONNECTION: 'true',
      CAMUNDA_BASIC_AUTH_USERNAME: 'demo',
      CAMUNDA_BASIC_AUTH_PASSWORD: 'demo',
      SECRET_MAIL: PASSWORD,
    },
  );
  onTestFinished(() => void child.kill('SIGKILL'));
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
  await expect.poll(() => output, EVENTUALLY).toContain('Connectors are ready!');
  const webhooks = new URL(/Webhooks: (\S+)/.exec(output)[1]).origin;

  async function work(day: number): Promise<void> {
    const old = deployed;
    // The connectors need some seconds to notice a version, so each is deployed a day ahead.
    deployed = await deploy(day + 1);
    await receive(`order-${day}`);
    const request = { method: 'POST', body: formOf('file', { 'order.txt': String(day) }) };
    await expect
      .poll(async () => (await fetch(`${webhooks}/inbound/hook-${day}`, request)).status, EVENTUALLY)
      .toBe(200);
    await expect.poll(() => service.requests.length, EVENTUALLY).toBeGreaterThanOrEqual(2 * (day + 1));
    for (const { processDefinitionKey } of old)
      await api.post(`/resources/${processDefinitionKey}/deletion`, {});
  }
  const managementAddress = new URL(/Probes and metrics: (\S+)/.exec(output)[1]).host;
  return { process: child, output: () => output, managementAddress, work };
}
