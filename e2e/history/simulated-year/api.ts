// The requests of the simulated year. Each has to succeed.
import type { RunningServer } from '@grevy/test-support/server/running-server';
import { vi } from 'vitest';

export const EVENTUALLY = { timeout: 300_000, interval: 100 };
export const CREDENTIALS = { authorization: `Basic ${btoa('demo:demo')}` };

export class Api {
  constructor(readonly server: RunningServer) {}

  async deploy(files: Record<string, string>) {
    const { deployments } = await this.post('/deployments', formOf('resources', files));
    return deployments.flatMap(Object.values).filter(Boolean);
  }

  upload(day: string) {
    return this.post('/documents', formOf('file', { 'scan.txt': day }));
  }

  first(path: string, body: object) {
    return vi.waitFor(async () => {
      const { jobs, items = jobs } = await this.post(path, body);
      if (items.length === 0) throw new Error(`${path} finds nothing for ${JSON.stringify(body)}`);
      return items[0];
    }, EVENTUALLY);
  }

  post(path: string, body: object) {
    return this.call('POST', path, body);
  }

  /** A request is repeated while a deployment or a subscription may be on its way to another partition. */
  async call(method: string, path: string, body?: object) {
    const isForm = body instanceof FormData;
    const headers = {
      ...CREDENTIALS,
      ...(!isForm && { 'content-type': 'application/json' }),
    };
    const { status, text } = await vi.waitFor(async () => {
      const response = await fetch(`http://${this.server.restAddress}/v2${path}`, {
        method,
        headers,
        body: isForm ? body : JSON.stringify(body),
      });
      const text = await response.text();
      if ([404, 409, 503].includes(response.status)) throw new Error(`${path}: ${text}`);
      return { status: response.status, text };
    }, EVENTUALLY);
    if (status >= 300) throw new Error(`${path}: ${text}`);
    return JSON.parse(text || '{}');
  }
}

export function formOf(field: string, files: Record<string, string>): FormData {
  const form = new FormData();
  for (const [name, content] of Object.entries(files)) form.append(field, new Blob([content]), name);
  return form;
}
