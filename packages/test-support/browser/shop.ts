// A shop with some trouble: orders whose card was refused, jobs that nobody takes, invoices that wait for people.
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { send } from '../rest/rest-calls.js';

type Server = { readonly restAddress: string };

interface Job {
  readonly jobKey: string;
  readonly processInstanceKey: string;
}

const MODELS = ['shipping.bpmn', 'order.bpmn', 'invoice.bpmn', 'approval.dmn'];

export const CARD_ERROR = 'Card service answered 503 Service Unavailable';

export function modelFile(name: string): string {
  return fileURLToPath(new URL(`./models/${name}`, import.meta.url));
}

export class Shop {
  constructor(private readonly server: Server) {}

  async deploy(...names: readonly string[]): Promise<void> {
    const form = new FormData();
    for (const name of names) form.append('resources', new Blob([await readFile(modelFile(name))]), name);
    await this.#send(form);
  }

  async deployText(name: string, text: string): Promise<void> {
    const form = new FormData();
    form.append('resources', new Blob([text]), name);
    await this.#send(form);
  }

  async #send(form: FormData): Promise<void> {
    const url = `http://${this.server.restAddress}/v2/deployments`;
    const response = await fetch(url, { method: 'POST', body: form });
    if (!response.ok) throw new Error(await response.text());
  }

  async start(processDefinitionId: string, variables: object): Promise<string> {
    const { processInstanceKey } = await this.post<Job>('/process-instances', {
      processDefinitionId,
      variables,
    });
    return processInstanceKey;
  }

  async activate(type: string, count = 1): Promise<readonly Job[]> {
    const request = { type, worker: `${type}-1`, timeout: 60_000, maxJobsToActivate: count };
    return (await this.post<{ jobs: readonly Job[] }>('/jobs/activation', request)).jobs;
  }

  async complete(type: string, variables: object = {}, count = 1): Promise<void> {
    for (const { jobKey } of await this.activate(type, count)) {
      await this.post(`/jobs/${jobKey}/completion`, { variables });
    }
  }

  async fail(type: string, errorMessage: string, count = 1): Promise<void> {
    for (const { jobKey } of await this.activate(type, count)) {
      await this.post(`/jobs/${jobKey}/failure`, { retries: 0, errorMessage });
    }
  }

  /** Some orders with failed cards, one invoice that was decided on. Answers the first order and the invoice. */
  async open(): Promise<{ readonly order: string; readonly invoice: string }> {
    await this.deploy(...MODELS);
    const orders: string[] = [];
    for (const orderId of ['A-1', 'A-2', 'A-3']) {
      orders.push(await this.start('order', { orderId, total: 129.9, note: '<img src=x onerror=alert(1)>' }));
    }
    await this.complete('check-stock', {}, orders.length);
    await this.complete('reserve-slot', {}, orders.length);
    await this.fail('charge-card', CARD_ERROR, orders.length);
    const invoice = await this.start('invoice', {
      invoice: { total: 18_400, category: 'hardware' },
      supplier: { disputes: 0, years: 2 },
    });
    await this.complete('read-invoice');
    return { order: orders[0] ?? '', invoice };
  }

  async instance(key: string): Promise<{ readonly state: string }> {
    return (await send(this.server, 'GET', `/process-instances/${key}`)).body as { state: string };
  }

  async post<QueryState>(path: string, body: object): Promise<QueryState> {
    const { status, body: response } = await send(this.server, 'POST', path, { body });
    if (status >= 400) throw new Error(`${path}: ${JSON.stringify(response)}`);
    return response as QueryState;
  }
}
