// A client of the REST API that consists of `fetch` alone, and so repeats nothing.
import { ClientError, type Client, type Message, type Rpc, type WorkerSettings } from './client.js';

const POLL_MS = 1_000;

/**
 * Returns a client that starts instances, publishes messages, and runs polling workers with the outcome `call`.
 * @param onWorkerError receives each failed request of a worker
 */
export function fetchClient(restAddress: string, onWorkerError: (error: unknown) => void): Client {
  const post = async (path: string, body: Message): Promise<Message> => {
    const response = await fetch(`http://${restAddress}/v2${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
    const text = await response.text();
    if (!response.ok) throw new ClientError(String(response.status), text);
    return text === '' ? {} : (JSON.parse(text) as Message);
  };
  const start = ({ bpmnProcessId, variables }: Message, more: Message = {}) =>
    post('/process-instances', { processDefinitionId: bpmnProcessId, variables, ...more });

  const work = async ({ type, name, timeoutMs }: WorkerSettings, target: string): Promise<void> => {
    const poll = { type, worker: name, timeout: timeoutMs, maxJobsToActivate: 32, requestTimeout: POLL_MS };
    const jobs = (await post('/jobs/activation', poll))['jobs'] as readonly { readonly jobKey: string }[];
    for (const { jobKey } of jobs) {
      fetch(`${target}/?job=${jobKey}`)
        .then(() => post(`/jobs/${jobKey}/completion`, {}))
        .catch(onWorkerError);
    }
  };

  return {
    call(rpc: Rpc, request: Message) {
      if (rpc === 'CreateProcessInstance') return start(request);
      if (rpc === 'PublishMessage') return post('/messages/publication', request);
      if (rpc !== 'CreateProcessInstanceWithResult') throw new Error(`This client lacks ${rpc}.`);
      return start(request['request'] as Message, {
        awaitCompletion: true,
        requestTimeout: request['requestTimeout'],
      });
    },
    openWorker(settings) {
      const { outcome } = settings;
      if (settings.stream || !('call' in outcome)) throw new Error('This client lacks such a worker.');
      const closed = new AbortController();
      const working = (async () => {
        while (!closed.signal.aborted) await work(settings, outcome.call).catch(onWorkerError);
      })();
      return Promise.resolve({
        close() {
          closed.abort();
          return working;
        },
      });
    },
    close: () => Promise.resolve(),
  };
}
