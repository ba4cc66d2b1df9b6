import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { defaultAwsCredentials } from '../src/aws/index.js';
import { AWS_KEYS_MAX_AGE_MS } from '../src/limits.js';
import { renewedTls } from '../src/renewed-tls.js';

it('keeps the last TLS options while their files are missing, empty or unusable', () => {
  const read = vi.fn(() => ({ ca: 'old' }));
  const current = renewedTls(read);
  read.mockImplementationOnce(() => {
    throw new Error('no such file');
  });
  read.mockReturnValueOnce({ ca: '' }).mockReturnValueOnce({ cert: 'half' }).mockReturnValue({ ca: 'new' });
  expect([current(), current(), current(), current()].map(({ ca }) => ca)).toEqual([
    'old',
    'old',
    'old',
    'new',
  ]);
});

it('reads the keys of an AWS profile again', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-profile-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'credentials');
  const write = (id: string) =>
    writeFileSync(file, `[default]\naws_access_key_id=${id}\naws_secret_access_key=s\n`);
  vi.stubEnv('AWS_SHARED_CREDENTIALS_FILE', file);
  const provider = defaultAwsCredentials('eu-west-1');
  write('old');
  expect(await provider.get()).toMatchObject({ accessKeyId: 'old' });
  write('new');
  const laterMs = performance.now() + AWS_KEYS_MAX_AGE_MS;
  vi.spyOn(performance, 'now').mockReturnValueOnce(laterMs);
  expect(await provider.get()).toMatchObject({ accessKeyId: 'new' });
});
