// Where `grevy preview` listens, and when it tells the page of a change.
import { readPreviewPage } from '@grevy/server/preview-page';
import timers from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { preview } from '../src/commands/models/preview.js';
import { MODEL_POLL_MS, MODEL_SETTLE_MS } from '../src/limits.js';
import { inFolderWith, mockTerminal, signals, stub } from './mock-process.js';
import { expectTranscript, record, recordFailure } from './transcript.js';

vi.mock('@grevy/server/preview-page', () => ({ readPreviewPage: vi.fn() }));
vi.mock('../src/preview/preview-files.js', () => ({
  PreviewFiles: class {
    poll = vi.fn().mockReturnValueOnce('being-written').mockReturnValue('changed');
  },
}));
vi.mock('../src/preview/preview-server.js', () => ({
  PreviewServer: class {
    listen = async (port: number) => (port === 0 ? 'free' : Promise.reject(new Error(`${port} is taken`)));
    publish = () => record('> publish');
    close = () => record('> close');
  },
}));
mockTerminal();

it('takes a free port if the usual one is taken, and publishes changes until Ctrl-C', async () => {
  inFolderWith({ 'a.form': '' });
  stub(
    timers,
    'setTimeout',
    (ms, value, { signal }) =>
      new Promise((resolve, reject) => {
        record('> pause', ms);
        signal.addEventListener('abort', reject);
        if (ms === MODEL_SETTLE_MS) resolve(value);
        else signals.emit('SIGINT');
      }),
  );
  await preview(['.', 'a.form'], { formOrigins: 'https://a/, http://b' });
  expectTranscript(`
    Preview of ., a.form: free
    Save a file…
    > pause ${MODEL_SETTLE_MS}
    > publish
    > pause ${MODEL_POLL_MS}
    > close`);
  expect(readPreviewPage).toHaveBeenLastCalledWith(['https://a', 'http://b']);
});

it.each([
  ['none', {}, 'exit 1 There is no file or folder none'],
  ['a.txt', {}, 'exit 2 a.txt cannot be previewed…'],
  ['.', { formOrigins: 'a' }, 'exit 2 --form-origins needs origins…'],
  ['.', { port: '5' }, 'exit 1 5 is taken'],
])('refuses %s with %j', async (path, options, failure) => {
  inFolderWith({ 'a.txt': '' });
  await preview([path], options).catch(recordFailure);
  expectTranscript(failure);
});
