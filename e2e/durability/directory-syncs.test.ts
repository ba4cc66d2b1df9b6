// Cuts the power right after each operation that changes a directory. In a whole server, a later sync often hides a missing one.
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import {
  entriesBelow,
  loseUnsyncedEntries,
  syncAllEntries,
} from '@grevy/test-support/processes/directory-entries';
import { FileBackupStore } from '../../packages/broker/src/backup/file-backup-store.js';
import {
  removeFileDurably,
  writeFileAtomically,
} from '../../packages/broker/src/data-directory/atomic-file.js';
import { storeRefusedLines } from '../../packages/broker/src/exporting/refused-records.js';
import { DamagedReplicas } from '../../packages/cluster/src/integrity/damaged-replicas.js';
import { removeManifest } from '../../packages/cluster/src/integrity/shutdown-manifest.js';
import { CheckpointFiles } from '../../packages/cluster/src/replicas/checkpoint-files.js';
import { RotatedFile } from '../../packages/exporters/jsonl/src/rotated-file.js';
import { FolderWriter } from '../../packages/import/src/bundle/folder-writer.js';
import { createDirectory, syncDirectory } from '../../packages/log/src/directories.js';
import { DurableNote } from '../../packages/log/src/durable-note.js';
import { openSegmentFile } from '../../packages/log/src/segment-file.js';
import { SpareSegments } from '../../packages/log/src/spare-segments.js';
import { createLog } from '../../packages/log/src/writable-segment.js';
import { writeReadModel } from '../../packages/server/src/backup/restore-read-model.js';
import { FileStorage } from '../../packages/server/src/documents/file-storage.js';
import { leftoverStores } from '../../packages/server/src/erasure/leftover-files.js';

const LINE = Buffer.from('{"position":1}\n');
const newLog = (directory) => createLog({ directory, partitionId: 1 }, 4096, openSegmentFile);

function folderWith(...files: string[]): string {
  const root = directoryWith(Object.fromEntries(files.map((file) => [file, 'old'])));
  syncAllEntries(root);
  return root;
}

test.for([
  ['nested directories', (root) => createDirectory(join(root, 'a/b'))],
  ['a new segment', newLog],
  [
    'a recycled segment',
    (root) => newLog(root).then(() => new SpareSegments(root, 4096, openSegmentFile, []).recycle(1)),
  ],
  ['the durable position', async (root) => (await DurableNote.open(root, 1, openSegmentFile)).close()],
  ['an atomic file', (root) => writeFileAtomically(join(root, 'a'), 'new')],
  ['a removed file', (root) => removeFileDurably(join(root, 'a')), 'a'],
  ['an object of a backup', (root) => new FileBackupStore(root).write('a/b', [LINE])],
  ['rejected records', (root) => storeRefusedLines(join(root, 'a/b'), ['{}'])],
  ['a removed shutdown manifest', removeManifest, 'shutdown-manifest'],
  [
    'a replica that is set aside',
    (root) =>
      new DamagedReplicas(root, { onWaiting: () => undefined }).setAside({ name: 'log', groups: ['raft/a'] }),
    'raft/a/1.blk',
  ],
  ['a restored read model', (root) => writeReadModel([LINE], root)],
  ['a document', (root) => new FileStorage(root).create('entries', 'a', LINE)],
  ['a deleted document', (root) => new FileStorage(root).remove('entries', 'a'), 'entries/a'],
  [
    'an erased leftover',
    (dataDirectory) =>
      leftoverStores({ dataDirectory, startedMs: Infinity, isRepairing: () => false })[0].beginPass(0)(),
    'restore.tmp',
  ],
  [
    'exported records',
    async (root) => {
      const file = await RotatedFile.open({
        path: join(root, 'a/b/records'),
        maxFileBytes: 100,
        maxFiles: 2,
      });
      await file.append(LINE);
      await file.sync();
    },
  ],
  [
    'an import bundle',
    async (root) => {
      const writer = await FolderWriter.begin(join(root, 'bundle'));
      await writer.file('resources/a', 'new');
      await writer.commit();
    },
  ],
])('a power cut does not undo %s', async ([, operation, ...files]) => {
  const root = folderWith(...files);
  const before = entriesBelow(root);
  await operation(root);
  const after = entriesBelow(root);

  loseUnsyncedEntries(root);

  expect(after).not.toEqual(before);
  expect(entriesBelow(root)).toEqual(after);
});

test('an unfinished import bundle keeps its marker', async () => {
  const root = folderWith();
  await FolderWriter.begin(join(root, 'bundle'));

  loseUnsyncedEntries(root);

  expect(entriesBelow(root)).toEqual(['bundle', expect.stringMatching(/incomplete/i)]);
});

test('a rotated file of records keeps its new name', async () => {
  const root = folderWith();
  const file = await RotatedFile.open({
    path: join(root, 'records'),
    maxFileBytes: LINE.length,
    maxFiles: 2,
  });
  await file.append(LINE);
  await file.append(LINE);

  loseUnsyncedEntries(root);

  expect(readFileSync(join(root, 'records.1'))).toEqual(LINE);
});

test('a checkpoint from another replica stays', async () => {
  const root = folderWith();
  const files = new CheckpointFiles(join(root, 'state'));
  const bytes = readFileSync(join(root, 'state/data.mdb'));
  await files.replace({ id: 'a', byteLength: bytes.length, read: () => [bytes] });
  await files.close();

  loseUnsyncedEntries(root);

  expect(entriesBelow(root)).toContain('state/data.mdb');
});

test('a rewritten checkpoint does not give way to the old file, which has erased values', async () => {
  const root = folderWith();
  const files = new CheckpointFiles(join(root, 'state'));
  await files.checkpoints.begin().commit(1, new Uint8Array());
  const fileId = () => statSync(join(root, 'state/data.mdb')).ino;
  syncAllEntries(root);
  const old = fileId();
  await files.checkpoints.rewrite({ requireSpace: async () => undefined, syncDirectory });
  await files.close();

  loseUnsyncedEntries(root);

  expect(fileId()).not.toBe(old);
});
