// The calls of the side-by-side benchmark over each API. All products get the same client. Variables are JSON text.
import { GrevyClient } from '@grevy/client';
import { LightHttp } from './light-http.mjs';
import { MESSAGE_NAME } from './models.mjs';

const MESSAGE_TTL_MS = 10_000;
const PAID = '{"isPaid":true}';
const LONG_POLLS = 2;
const ACTIVATION = {
  worker: 'bench',
  timeout: 60_000,
  maxJobsToActivate: 32,
  requestTimeout: 20_000,
};

function rest({ restPort, headers }) {
  const http = new LightHttp(restPort, headers);
  return {
    deploy(resources) {
      const parts = Object.entries(resources).map(
        ([name, text]) =>
          `--part\r\nContent-Disposition: form-data; name="resources"; filename="${name}"\r\nContent-Type: text/xml\r\n\r\n${text}\r\n`,
      );
      return http.post(
        '/v2/deployments',
        `${parts.join('')}--part--\r\n`,
        'multipart/form-data; boundary=part',
      );
    },
    create: (id, variables) =>
      http.post('/v2/process-instances', `{"processDefinitionId":"${id}","variables":${variables}}`),
    keyOf: (created) => JSON.parse(created).processInstanceKey,
    complete: ({ jobKey }, variables) =>
      http.post(`/v2/jobs/${jobKey}/completion`, `{"variables":${variables}}`),
    publish: ({ variables }) =>
      http.post(
        '/v2/messages/publication',
        `{"name":"${MESSAGE_NAME}","correlationKey":"${variables.orderId}","timeToLive":${MESSAGE_TTL_MS},"variables":${PAID}}`,
      ),
    work(type, handle, onFailure, retried) {
      const activation = JSON.stringify({ type, ...ACTIVATION });
      const activate = () => http.post('/v2/jobs/activation', activation);
      const poll = async () => {
        for (;;) for (const job of JSON.parse(await retried(activate)).jobs) handle(job);
      };
      for (let i = 0; i < LONG_POLLS; i += 1) poll().catch(onFailure);
    },
    close: () => http.close(),
  };
}

function grpc({ grpcPort, headers = {}, Client = GrevyClient, worker }) {
  const credentials = headers.authorization && {
    applyCredentials: async (ofCall) => void ofCall.set('authorization', headers.authorization),
    shouldRetry: async () => false,
  };
  const client = new Client({ address: `127.0.0.1:${grpcPort}`, credentials });
  return {
    deploy: (resources) =>
      client.deployResource({
        resources: Object.entries(resources).map(([name, text]) => ({ name, content: Buffer.from(text) })),
      }),
    create: (bpmnProcessId, variables) =>
      client.createProcessInstance({ bpmnProcessId, version: -1, variables }),
    keyOf: (created) => created.processInstanceKey,
    complete: ({ key }, variables) => client.completeJob({ jobKey: key, variables }),
    publish: ({ variables }) =>
      client.publishMessage({
        name: MESSAGE_NAME,
        correlationKey: JSON.parse(variables).orderId,
        timeToLive: MESSAGE_TTL_MS,
        variables: PAID,
      }),
    work: (type, handler) =>
      client.openWorker({
        type,
        stream: true,
        maxJobsActive: 1_000,
        ...worker,
        handler,
      }),
    close: () => client.close(),
  };
}

const grpcPolls = (server) => grpc({ ...server, worker: { stream: false } });

export const TRANSPORTS = { rest, grpc, 'grpc-polls': grpcPolls };
