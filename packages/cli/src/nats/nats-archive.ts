/** Downloads the pinned `nats-server` from the archive that its makers publish for this platform. */
import { createHash } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
import { PINNED_VERSION } from '@grevy/cluster/server-program';
import { sendRequest, type BufferedRequest } from '@grevy/runtime/outgoing';
import { parseTar } from 'nanotar';
import { NATS_DOWNLOAD } from '../limits.js';

/** The makers' names of the processors that Node.js calls differently. */
const PROCESSORS: Partial<Record<NodeJS.Architecture, string>> = {
  x64: 'amd64',
  ia32: '386',
  arm: 'arm7',
  ppc64: 'ppc64le',
};
const FOLDER = `nats-server-v${PINNED_VERSION}-${process.platform}-${PROCESSORS[process.arch] ?? process.arch}`;
const ARCHIVE = `${FOLDER}.tar.gz`;

type DownloadOptions = Pick<BufferedRequest, 'signal' | 'onProgress'>;

export function archiveUrl(mirror: string): URL {
  return new URL(`${mirror.replace(/\/+$/, '')}/v${PINNED_VERSION}/${ARCHIVE}`);
}

/**
 * Downloads the archive, checks it against the release's `SHA256SUMS`, and returns the program in it.
 * @throws if a download fails, the checksum differs, or the archive has no program
 */
export async function downloadProgram(url: URL, options: DownloadOptions): Promise<Uint8Array> {
  const sums = await download(new URL('SHA256SUMS', url), { signal: options.signal });
  const lines = String(sums).split('\n');
  const expected = lines.map((line) => line.trim().split(/ [ *]/)).find(([, name]) => name === ARCHIVE)?.[0];
  if (expected === undefined) throw new Error(`SHA256SUMS does not list ${ARCHIVE}`);
  const archive = await download(url, options);
  const actual = createHash('sha256').update(archive).digest('hex');
  if (actual !== expected)
    throw new Error(`the archive's checksum is ${actual}, but SHA256SUMS has ${expected}`);
  // The bytes are copied, because nanotar reads from the start of their memory, which small buffers share.
  const files = parseTar(new Uint8Array(gunzipSync(archive, { maxOutputLength: NATS_DOWNLOAD.maxBytes })));
  const program = files.find(({ name }) => name === `${FOLDER}/nats-server`)?.data;
  if (program === undefined) throw new Error(`the archive has no file ${FOLDER}/nats-server`);
  return program;
}

async function download(url: URL, options: DownloadOptions): Promise<Buffer> {
  const { status, body } = await sendRequest(url, {
    ...options,
    headers: { 'user-agent': 'grevy' },
    followRedirects: true,
    isRepeatable: true,
    maxResponseBytes: NATS_DOWNLOAD.maxBytes,
    silenceTimeoutMs: NATS_DOWNLOAD.silenceTimeoutMs,
  });
  if (status !== 200) throw new Error(`${url.href} responds with status ${status}`);
  return body;
}
