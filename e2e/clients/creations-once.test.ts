// Clients that repeat calls by themselves, at a server that stops while they wait for results: what they have asked for is
// on the log, so none of them may ask for it again (ADR 120).
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { freePort } from '@grevy/test-support/network/free-port';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { recordsIn } from '@grevy/test-support/server/record-file';
import { type RunningServer, startWithoutHistory } from '@grevy/test-support/server/running-server';
import { camunda8SdkClient } from '@grevy/test-support/clients/camunda8-sdk-client';
import type { Client } from '@grevy/test-support/clients/client';
import { DriverProcess, type Program } from '@grevy/test-support/clients/driver-process';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import {
  goDriver,
  javaDriver,
  pythonDriver,
  javascriptPackage,
} from '@grevy/test-support/clients/toolchains';
import { zeebeNodeClient } from '@grevy/test-support/clients/zeebe-node-client';

const { Camunda8 } = await javascriptPackage('@camunda8/sdk');

const PARTITIONS = [1, 2, 3];
const CALLS = 10;

type Open = (address: string) => Promise<Client>;

const sdk = {
  version: '8.8',
  Sdk: Camunda8,
  addressSettings: () => ({}),
  streamingWorkersPoll: true,
};
const clients: Readonly<Record<string, Open | undefined>> = {
  zeebeNode: (address) => Promise.resolve(zeebeNodeClient(address, { retry: true })),
  camunda8Sdk: (address) =>
    Promise.resolve(camunda8SdkClient(sdk, { ZEEBE_GRPC_ADDRESS: `grpc://${address}` }, true)),
  java: driver(await javaDriver('8.5.25', true)),
  go: driver(await goDriver()),
  python: driver(await pythonDriver()),
};

function driver(program: Program | undefined): Open | undefined {
  return program === undefined ? undefined : (address) => DriverProcess.start(program, address);
}

const directory = mkdtempSync(join(tmpdir(), 'grevy-once-'));
const settings = {
  dataDirectory: join(directory, 'data'),
  recordsFile: join(directory, 'records-{partition}.jsonl'),
  partitionCount: PARTITIONS.length,
};
let server: RunningServer | undefined;
afterAll(async () => {
  await server?.stop();
  rmSync(directory, { recursive: true, force: true });
});

/** How many instances each process has, by its id. */
async function creations(): Promise<Readonly<Record<string, number>>> {
  const files = PARTITIONS.map((partition) => join(directory, `records-${partition}.jsonl`));
  const counts: Record<string, number> = {};
  for (const { valueType, intent, value } of (await Promise.all(files.map(recordsIn))).flat()) {
    if (valueType !== 'PROCESS_INSTANCE_CREATION' || intent !== 'CREATED') continue;
    const id = String(value['bpmnProcessId']);
    counts[id] = (counts[id] ?? 0) + 1;
  }
  return counts;
}

it('a stop of the server creates nothing twice', async () => {
  const first = (server = await startWithoutHistory({ ...settings, port: await freePort() }));
  const names = Object.keys(clients).filter((name) => clients[name] !== undefined);
  const expected = Object.fromEntries(names.map((name) => [name, CALLS]));
  const calls = new GatewayCalls(first.address);
  const resources = names.map((name) => ({
    name: `${name}.bpmn`,
    content: Buffer.from(chargeProcess(name)),
  }));
  await calls.call('DeployResource', { resources });
  calls.close();
  const opened = await Promise.all(names.map((name) => clients[name]?.(first.address)));
  const waiting = opened.flatMap((client, index) =>
    Array.from({ length: CALLS }, () =>
      client?.call('CreateProcessInstanceWithResult', {
        request: { bpmnProcessId: names[index], version: -1, variables: {} },
        requestTimeout: 40_000,
      }),
    ),
  );
  const outcomes = Promise.allSettled(waiting);
  await expect.poll(creations, { timeout: 60_000, interval: 200 }).toEqual(expected);

  await first.stop();
  server = await startWithoutHistory({ ...settings, port: first.port });

  const codes = (await outcomes).map((outcome) =>
    outcome.status === 'rejected' && 'code' in outcome.reason ? String(outcome.reason.code) : 'answered',
  );
  expect(new Set(codes)).toEqual(new Set(['ABORTED']));
  expect(await creations()).toEqual(expected);
  await Promise.all(opened.map((client) => client?.close()));
});
