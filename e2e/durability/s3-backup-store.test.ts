// Backups in a bucket, on a real S3 server: `minio` on the PATH, or named by GREVY_MINIO.
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { freePort } from '@grevy/test-support/network/free-port';
import { S3BackupStore, type S3Settings } from '../../packages/server/src/backup/s3-backup-store.js';
import { S3Connection } from '../../packages/server/src/backup/s3-connection.js';
import { S3Storage } from '../../packages/server/src/documents/s3-storage.js';
import { mockServer } from '@grevy/test-support/mocks/mock-s3';
import { expectObjectStorage } from '@grevy/test-support/mocks/object-storage-contract';
import { run } from '@grevy/test-support/processes/run-program';
import { startServer } from '@grevy/test-support/server/running-server';

const MINIO = process.env['GREVY_MINIO'] ?? 'minio';

function hasMinio(): boolean {
  try {
    execFileSync(MINIO, ['--version'], { stdio: 'ignore' });
    return true;
  } catch {
    console.warn(
      'Tests of backups to S3 are left out: there is no minio on the PATH, and GREVY_MINIO names none.',
    );
    return false;
  }
}

describe.skipIf(!hasMinio())('backups to S3', () => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-s3-'));
  let server: ChildProcess;
  let settings: S3Settings;
  let store: S3BackupStore;

  beforeAll(async () => {
    const port = await freePort();
    mkdirSync(join(directory, 'backups'));
    server = spawn(MINIO, ['server', '--address', `127.0.0.1:${port}`, directory], {
      env: {
        ...process.env,
        MINIO_ROOT_USER: 'tester',
        MINIO_ROOT_PASSWORD: 'a secret of the tests',
        MINIO_UPDATE: 'off',
        MINIO_BROWSER: 'off',
      },
      stdio: 'ignore',
    });
    settings = {
      bucketName: 'backups',
      endpoint: `http://127.0.0.1:${port}`,
      region: 'us-east-1',
      accessKey: 'tester',
      secretKey: 'a secret of the tests',
      basePath: 'cluster one/',
      hasPathStyle: true,
      timeoutMs: 30_000,
    };
    store = new S3BackupStore(settings, SYSTEM_RUNTIME);
    for (;;) {
      try {
        await store.list('');
        return;
      } catch {
        await new Promise((resolve) => setTimeout(resolve, 100));
      }
    }
  });

  afterAll(() => {
    server.kill('SIGKILL');
    rmSync(directory, { recursive: true, force: true });
  });

  it('gives back what it was given, small or in several parts, and lists and removes it', async () => {
    const large = Array.from({ length: 40 }, () => randomBytes(1_000_000));
    await store.write('1/7/0/manifest.json', pieces([Buffer.from('{}')]));
    await store.write('1/7/0/log', pieces(large));

    expect(Buffer.concat(await all(store.read('1/7/0/log'))).equals(Buffer.concat(large))).toBe(true);
    expect(await store.list('1/')).toEqual(['1/7/0/log', '1/7/0/manifest.json']);
    await store.remove('1/7/0/log');
    expect(await store.list('')).toEqual(['1/7/0/manifest.json']);
    await expect(all(store.read('1/7/0/log'))).rejects.toThrow(/404.*does not exist/);
  });

  it("takes, restores and deletes backups with a container's credentials, and cleans up after a crash", async () => {
    const role = {
      AccessKeyId: settings.accessKey,
      SecretAccessKey: settings.secretKey,
      Token: '',
      Expiration: '2999-01-01T00:00:00Z',
    };
    const container = await mockServer((response) => response.end(JSON.stringify(role)));
    const env = {
      AWS_EC2_METADATA_DISABLED: 'true',
      AWS_CONTAINER_CREDENTIALS_FULL_URI: container.url,
      MANAGEMENT_ENDPOINT_BACKUPS_ENABLED: 'true',
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3',
      ZEEBE_BROKER_DATA_BACKUP_STORE: 'S3',
      ZEEBE_BROKER_DATA_BACKUP_S3_BUCKETNAME: 'backups',
      ZEEBE_BROKER_DATA_BACKUP_S3_BASEPATH: 'whole server',
      ZEEBE_BROKER_DATA_BACKUP_S3_ENDPOINT: settings.endpoint,
    };
    const data = mkdtempSync(join(tmpdir(), 'grevy-s3-data-'));
    onTestFinished(() => rmSync(data, { recursive: true, force: true }));
    const bucket = new S3BackupStore({ ...settings, basePath: 'whole server' }, SYSTEM_RUNTIME);
    const connection = new S3Connection(settings, SYSTEM_RUNTIME);
    const call = async (method: 'GET' | 'POST', path: string) =>
      (await connection.call({ method, url: new URL(`${settings.endpoint}/backups${path}`) })).text;
    const uploads = () => call('GET', '?uploads=&prefix=whole%20server%2F1%2F1%2F0%2Flog');
    // What a killed broker leaves behind, and a manifest that is damaged.
    const killed = {
      partitionId: 1,
      backupId: 1,
      brokerId: 0,
      partitionsCount: 3,
      state: 'IN_PROGRESS',
      snapshotFiles: [],
    };
    await bucket.write('1/1/0/manifest.json', pieces([Buffer.from(JSON.stringify(killed))]));
    await call('POST', '/whole%20server/1/1/0/log?uploads=');
    await bucket.write('2/9/0/manifest.json', pieces([Buffer.from('{"parti')]));
    expect(await uploads()).toContain('<Upload>');

    const grevy = await startServer(['--data', join(data, 'first')], env);
    onTestFinished(async () => void (await grevy.stop('SIGKILL')));
    const backups = `http://${grevy.managementAddress}/actuator/backups`;
    await fetch(backups, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: '{"backupId":2}',
    });
    await expect
      .poll(async () => (await fetch(backups)).json(), { interval: 300 })
      .toMatchObject([
        { backupId: 9, state: 'FAILED' },
        { backupId: 2, state: 'COMPLETED' },
        { backupId: 1, state: 'FAILED' },
      ]);
    expect(await uploads()).not.toContain('<Upload>');
    expect(
      await run('grevy', ['restore', '--backup-id', '2', '--data', join(data, 'second')], { env }),
    ).toMatchObject({ exitCode: 0 });

    for (const id of [1, 2, 9])
      expect((await fetch(`${backups}/${id}`, { method: 'DELETE' })).status).toBe(204);
    expect(await bucket.list('')).toEqual(
      [1, 2, 3].map((partitionId) => expect.stringMatching(new RegExp(`^key-floors/${partitionId}/\\d+$`))),
    );
  });

  it('keeps the objects of documents, and does not take a missing bucket for a missing document', async () => {
    await expectObjectStorage(new S3Storage(settings, SYSTEM_RUNTIME));
    const missing = new S3Storage({ ...settings, bucketName: 'missing' }, SYSTEM_RUNTIME);
    await expect(missing.read('entries', 'a')).rejects.toMatchObject({ reason: 'unavailable' });
  });
});

async function* pieces(given: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
  yield* given;
}

async function all(bytes: AsyncIterable<Uint8Array>): Promise<readonly Uint8Array[]> {
  const read: Uint8Array[] = [];
  for await (const piece of bytes) read.push(piece);
  return read;
}
