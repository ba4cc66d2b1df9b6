// Backup stores that a test can take away from a server and give back.
import { spawn } from 'node:child_process';
import { mkdirSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { FileBackupStore } from '@grevy/broker';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { freePort } from '@grevy/test-support/network/free-port';
import { condaPrograms } from '@grevy/test-support/processes/tool-cache';
import { expect, onTestFinished } from 'vitest';
import { S3BackupStore } from '../../../packages/server/src/backup/s3-backup-store.js';

export interface FailingStore {
  readonly env: Readonly<Record<string, string>>;
  setDown(isDown: boolean): void;
  list(prefix: string): Promise<readonly string[]>;
}

/** The base path is a link, which points at a plain file while the store is down. */
export function failingDirectory(): FailingStore {
  const directory = directoryWith();
  mkdirSync(join(directory, 'store'));
  writeFileSync(join(directory, 'file'), '');
  const setDown = (isDown: boolean) => {
    symlinkSync(isDown ? 'file' : 'store', join(directory, 'next'));
    renameSync(join(directory, 'next'), join(directory, 'link'));
  };
  setDown(false);
  const env = {
    ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
    ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(directory, 'link'),
  };
  return { env, setDown, list: (prefix) => new FileBackupStore(join(directory, 'store')).list(prefix) };
}

/** A bucket on MinIO, or on SeaweedFS if GREVY_SEAWEEDFS_VERSION is set, behind a relay that cuts its connections. */
export async function failingBucket(): Promise<FailingStore> {
  const [accessKey, secretKey] = ['tester', 'a-secret-of-the-tests'];
  const port = await startS3(accessKey, secretKey);
  const sockets = new Set<Socket>();
  let isDown = false;
  const relay = createServer((client) => {
    if (isDown) return client.destroy();
    const server = connect(port, '127.0.0.1');
    for (const [one, other] of [
      [client, server],
      [server, client],
    ]) {
      sockets.add(one);
      one.pipe(other);
      one.on('error', () => other.destroy()).on('close', () => sockets.delete(one));
    }
  });
  await new Promise((resolve) => relay.listen(0, '127.0.0.1', resolve));
  const setDown = (value: boolean) => {
    isDown = value;
    if (isDown) for (const socket of sockets) socket.destroy();
  };
  onTestFinished(() => {
    setDown(true);
    relay.close();
  });
  const endpoint = `http://127.0.0.1:${relay.address().port}`;
  const settings = {
    bucketName: 'backups',
    endpoint,
    region: 'us-east-1',
    accessKey,
    secretKey,
    timeoutMs: 5_000,
  };
  const store = new S3BackupStore(settings, SYSTEM_RUNTIME);
  await expect
    .poll(() => store.writeIfAbsent('ready', Buffer.from('ready')), { timeout: 90_000 })
    .toBeTypeOf('boolean');
  const env = {
    ZEEBE_BROKER_DATA_BACKUP_STORE: 'S3',
    ZEEBE_BROKER_DATA_BACKUP_S3_BUCKETNAME: 'backups',
    ZEEBE_BROKER_DATA_BACKUP_S3_ENDPOINT: endpoint,
    ZEEBE_BROKER_DATA_BACKUP_S3_REGION: 'us-east-1',
    ZEEBE_BROKER_DATA_BACKUP_S3_ACCESSKEY: accessKey,
    ZEEBE_BROKER_DATA_BACKUP_S3_SECRETKEY: secretKey,
  };
  return { env, setDown, list: (prefix) => store.list(prefix) };
}

async function startS3(accessKey: string, secretKey: string): Promise<number> {
  const directory = directoryWith();
  const port = await freePort();
  const seaweedVersion = process.env['GREVY_SEAWEEDFS_VERSION'];
  let [program, args] = [
    process.env['GREVY_MINIO'] ?? 'minio',
    ['server', '--address', `127.0.0.1:${port}`, directory],
  ];
  if (seaweedVersion === undefined) mkdirSync(join(directory, 'backups'));
  else {
    program = join(await condaPrograms('seaweedfs', seaweedVersion), 'weed');
    args = ['server', `-dir=${directory}`, '-ip=127.0.0.1', '-ip.bind=127.0.0.1', '-s3', `-s3.port=${port}`];
    args.push('-master.telemetry=false', '-s3.port.iceberg=0');
    for (const name of [
      's3.port.grpc',
      ...['master', 'volume', 'filer'].flatMap((part) => [`${part}.port`, `${part}.port.grpc`]),
    ])
      args.push(`-${name}=${await freePort()}`);
  }
  const env = {
    ...process.env,
    MINIO_ROOT_USER: accessKey,
    MINIO_ROOT_PASSWORD: secretKey,
    MINIO_UPDATE: 'off',
    MINIO_BROWSER: 'off',
    AWS_ACCESS_KEY_ID: accessKey,
    AWS_SECRET_ACCESS_KEY: secretKey,
  };
  const server = spawn(program, args, { env, cwd: directory, stdio: 'ignore' });
  const ended = new Promise((resolve) => server.on('close', resolve));
  onTestFinished(async () => {
    server.kill('SIGKILL');
    await ended;
  });
  return port;
}
