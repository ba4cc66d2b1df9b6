// Uploads and downloads of documents, as a browser makes them.
import { expect } from 'vitest';

type Server = { readonly restAddress: string };

export interface Reference {
  readonly storeId: string;
  readonly documentId: string;
  readonly contentHash: string;
  readonly metadata: Record<string, unknown>;
}

export function upload(
  server: Server,
  content: string | Buffer,
  metadata?: object,
  query = '',
  headers = {},
) {
  const body = new FormData();
  body.append('file', new Blob([content], { type: 'text/plain' }), 'note.txt');
  if (metadata !== undefined) body.append('metadata', JSON.stringify(metadata));
  return fetch(`http://${server.restAddress}/v2/documents${query}`, { method: 'POST', body, headers });
}

export async function uploaded(...given: Parameters<typeof upload>): Promise<Reference> {
  const response = await upload(...given);
  const text = await response.text();
  expect(response.status, text).toBe(201);
  return JSON.parse(text);
}

export function pathOf({ documentId, storeId, contentHash }: Reference, below = ''): string {
  return `/documents/${encodeURIComponent(documentId)}${below}?storeId=${storeId}&contentHash=${contentHash}`;
}

export function download(server: Server, reference: Reference, headers = {}): Promise<Response> {
  return fetch(`http://${server.restAddress}/v2${pathOf(reference)}`, { headers });
}

/** Compares without printing megabytes. */
export async function expectContent(download: Promise<Response>, content: string | Buffer): Promise<void> {
  const response = await download;
  const bytes = Buffer.from(await response.arrayBuffer());
  expect(response.status, bytes.toString('utf8', 0, 300)).toBe(200);
  expect(bytes.equals(Buffer.from(content))).toBe(true);
}
