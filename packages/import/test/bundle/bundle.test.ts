/** A bundle holds what a reader has yielded, and says what is wrong with it before anything reads its instances. */
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  INSTANCE_ENTRIES,
  type JsonText,
  makeKey,
  MESSAGE_ENTRIES,
  RESOURCE_ENTRIES,
  VALUE_TYPES,
} from '@grevy/protocol';
import { afterAll, describe, expect, it } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { garbled } from '@grevy/test-support/network/garbled-bytes';
import {
  type BundleItem,
  openBundle,
  readWhole,
  type SourceReading,
  type SourceSummary,
  writeBundle,
} from '../../src/index.js';

const root = mkdtempSync(join(tmpdir(), 'grevy-bundle-'));
afterAll(() => rmSync(root, { recursive: true }));
let folders = 0;
const newFolder = () => join(root, `bundle-${++folders}`);
const sha256 = (content: string | Uint8Array) => createHash('sha256').update(content).digest('hex');

/** The keys of partition 5 exceed 2^53. */
const ROOT_KEY = makeKey(5, 7);
const SOURCE: SourceSummary = {
  reader: 'records',
  version: '8.8.0',
  partitions: [1, 2, 3, 4, 5].map((id) => ({
    partitionId: id,
    lastPosition: id === 1 ? undefined : 40,
    highestKey: makeKey(id, 99),
  })),
  routingPartitionCount: 3,
  findings: [
    { kind: 'missing-day', verdict: 'derived', reason: 'A day has no records.', remedy: 'Restore it.' },
  ],
};

const resource = {
  type: 'PROCESS',
  value: RESOURCE_ENTRIES.PROCESS.create({
    value: VALUE_TYPES.PROCESS.value.create({
      bpmnProcessId: 'order',
      version: 3,
      processDefinitionKey: makeKey(1, 1),
      resourceName: '../../Bestellung für €.bpmn',
      resource: Buffer.from('\ufeff<definitions/>\r\n'),
    }),
  }),
} as const;

function hierarchyWith(value: string) {
  const variable = VALUE_TYPES.VARIABLE.value.create({
    name: '名前\u2028',
    value: value as JsonText,
    scopeKey: ROOT_KEY,
    processInstanceKey: ROOT_KEY,
    processDefinitionKey: makeKey(1, 1),
    bpmnProcessId: 'order',
  });
  const entries = [
    { type: 'VARIABLE', value: INSTANCE_ENTRIES.VARIABLE.create({ key: makeKey(5, 8), value: variable }) },
  ] as const;
  return {
    rootKey: ROOT_KEY,
    bpmnProcessId: 'order',
    tenantId: '<default>',
    entries,
    findings: SOURCE.findings,
  };
}

const hierarchy = hierarchyWith(`{"id":9223372036854775807,"text":"${'ö'.repeat(100_000)}"}`);
const lock = {
  type: 'START_LOCK',
  value: MESSAGE_ENTRIES.START_LOCK.create({
    processInstanceKey: ROOT_KEY,
    bpmnProcessId: 'order',
    correlationKey: 'a',
  }),
} as const;
const user = {
  username: 'ada',
  name: 'Ada',
  email: '',
  passwordHash: '{bcrypt}$2a$10$secret',
  usernameUse: 'NONE',
  clearedFields: [],
  expected: '',
};
const clusterVariable = VALUE_TYPES.CLUSTER_VARIABLE.value.create({
  name: 'limit',
  value: '1.5' as JsonText,
});
const listener = VALUE_TYPES.GLOBAL_LISTENER.value.create({
  id: 'audit',
  type: 'audit',
  eventTypes: ['all'],
});
const ITEMS: readonly BundleItem[] = [
  { kind: 'message', entry: lock },
  { kind: 'hierarchy', hierarchy },
  { kind: 'resource', entry: resource },
  { kind: 'identity', entity: { type: 'USER', value: user } },
  { kind: 'cluster-variable', value: clusterVariable },
  { kind: 'global-listener', value: listener },
];

async function* reading(items = ITEMS): SourceReading {
  yield* items;
  return SOURCE;
}

async function written(): Promise<string> {
  const folder = newFolder();
  await writeBundle(folder, reading());
  return folder;
}

function edit(path: string, change: (text: string) => string): void {
  writeFileSync(path, change(readFileSync(path, 'utf8')));
}

/** Changes a list as another program would write it: with matching checksums. */
function rewrite(folder: string, file: string, change: (text: string) => string): void {
  edit(join(folder, file), change);
  const content = readFileSync(join(folder, file));
  edit(join(folder, 'manifest.json'), (text) => {
    const manifest = JSON.parse(text);
    Object.assign(manifest.files[file], { bytes: content.length, sha256: sha256(content) });
    return JSON.stringify(manifest);
  });
  writeFileSync(join(folder, 'manifest.sha256'), sha256(readFileSync(join(folder, 'manifest.json'))));
}

describe('a bundle', () => {
  it('gives back every item exactly, except for password hashes, and only its owner can read it', async () => {
    const folder = newFolder();
    const { id } = await writeBundle(folder, reading());
    const bundle = await openBundle(folder);

    expect(bundle).toMatchObject({
      id,
      source: SOURCE,
      counts: { hierarchies: 1, resources: 1, documents: 0 },
    });
    expect(await readWhole(bundle, 'hierarchies')).toEqual([hierarchy]);
    expect(await readWhole(bundle, 'resources')).toEqual([resource]);
    expect(await readWhole(bundle, 'messages')).toEqual([lock]);
    expect(await readWhole(bundle, 'identity')).toEqual([
      { type: 'USER', value: { ...user, passwordHash: '' } },
    ]);
    expect(await readWhole(bundle, 'clusterVariables')).toEqual([clusterVariable]);
    expect(await readWhole(bundle, 'globalListeners')).toEqual([listener]);
    expect(readdirSync(join(folder, 'resources'))).toEqual(['1-Bestellung_f_r_.bpmn']);
    for (const name of ['.', ...readdirSync(folder, { recursive: true, encoding: 'utf8' })])
      if (process.platform !== 'win32') expect(statSync(join(folder, name)).mode & 0o077, name).toBe(0);
  });

  it('has each referenced document once, and lists those that are missing or have another hash', async () => {
    const reference = (documentId: string) => ({
      'camunda.document.type': 'camunda',
      storeId: 'aws',
      documentId,
      contentHash: sha256('pdf'),
    });
    const value = JSON.stringify({
      files: [[reference('a')], reference('a'), reference('gone'), reference('changed')],
    });
    const folder = newFolder();
    await writeBundle(folder, reading([{ kind: 'hierarchy', hierarchy: hierarchyWith(value) }]), {
      documents: async ({ documentId }) =>
        documentId === 'gone'
          ? { missingBecause: 'Not found' }
          : { content: Buffer.from(documentId === 'a' ? 'pdf' : 'other') },
    });

    const found: Record<string, string> = {};
    for (const document of await readWhole(await openBundle(folder), 'documents'))
      found[document.reference.documentId] =
        'content' in document ? String(await document.content()) : document.missingBecause;
    expect(found).toEqual({ a: 'pdf', gone: 'Not found', changed: expect.stringContaining('SHA-256') });
    expect(readdirSync(join(folder, 'documents'))).toHaveLength(1);
  });

  it('leaves nothing behind when its reader fails', async () => {
    const folder = newFolder();
    async function* failing(): SourceReading {
      yield* ITEMS;
      await expect(openBundle(folder)).rejects.toThrow('is incomplete');
      throw new Error('The source is down');
    }
    await expect(writeBundle(folder, failing())).rejects.toThrow('The source is down');
    expect(existsSync(folder)).toBe(false);
  });

  it('replaces an interrupted attempt, but neither a bundle nor other files', async () => {
    const folder = await written();
    await expect(writeBundle(folder, reading())).rejects.toThrow('is not empty');
    writeFileSync(join(folder, 'INCOMPLETE'), '');
    writeFileSync(join(folder, 'evidence.json'), '{}');
    await writeBundle(folder, reading([]));
    expect((await openBundle(folder)).counts.hierarchies).toBe(0);

    writeFileSync(join(folder, 'INCOMPLETE'), '');
    writeFileSync(join(folder, 'notes.txt'), 'mine');
    await expect(writeBundle(folder, reading())).rejects.toThrow('is not empty');
  });

  tableTest(['manifest.json', 'messages.jsonl'])('says that a garbled %s is at fault', async (file) => {
    const folder = await written();
    const valid = readFileSync(join(folder, file));
    for (const copy of await garbled(valid)) {
      writeFileSync(join(folder, file), copy);
      await expect(openBundle(folder)).rejects.toThrow(/is damaged|is not a bundle|has the format version/);
    }

    writeFileSync(join(folder, file), valid);
    expect(await readWhole(await openBundle(folder), 'messages')).toEqual([lock]);
  });

  const RESOURCE = 'resources/1-Bestellung_f_r_.bpmn';
  it.each<[string, (folder: string) => void]>([
    ['hierarchies.jsonl is cut short', (folder) => truncateSync(join(folder, 'hierarchies.jsonl'), 100)],
    [
      'messages.jsonl does not match its checksum',
      (folder) => edit(join(folder, 'messages.jsonl'), (text) => text.replace('"a"', '"b"')),
    ],
    ['line endings', (folder) => edit(join(folder, 'messages.jsonl'), (text) => text.replace('\n', '\r\n'))],
    ['identity.jsonl is missing', (folder) => rmSync(join(folder, 'identity.jsonl'))],
    [`${RESOURCE} is missing`, (folder) => rmSync(join(folder, RESOURCE))],
    [
      `${RESOURCE} does not match`,
      (folder) => edit(join(folder, RESOURCE), (text) => text.replace('def', 'DEF')),
    ],
    [
      'manifest.json does not match',
      (folder) => edit(join(folder, 'manifest.json'), (text) => text.replace('8.8.0', '8.7.0')),
    ],
    ['is damaged: manifest.json', (folder) => truncateSync(join(folder, 'manifest.json'), 50)],
    [
      'has the format version 2',
      (folder) =>
        edit(join(folder, 'manifest.json'), (text) =>
          text.replace('"formatVersion": 1', '"formatVersion": 2'),
        ),
    ],
    [
      'is not a bundle: its manifest.json',
      (folder) => writeFileSync(join(folder, 'manifest.json'), '{"name":"an app"}'),
    ],
    ['is not a bundle: it has no manifest.json', (folder) => rmSync(join(folder, 'manifest.json'))],
    ['the folder does not exist', (folder) => rmSync(folder, { recursive: true })],
    [
      "line 1 of resources.jsonl: Expected the name of a file in the folder 'resources'",
      (folder) => rewrite(folder, 'resources.jsonl', (text) => text.replace('"name":"', '"name":"../')),
    ],
    [
      'is a link',
      (folder) => {
        mkdirSync(`${folder}-outside`);
        writeFileSync(`${folder}-outside/1-Bestellung_f_r_.bpmn`, resource.value.value.resource);
        rmSync(join(folder, 'resources'), { recursive: true });
        symlinkSync(`${folder}-outside`, join(folder, 'resources'), 'junction');
      },
    ],
  ])('cannot be opened and says: %s', async (message, damage) => {
    const folder = await written();
    damage(folder);
    await expect(openBundle(folder)).rejects.toThrow(message);
  });

  it('names the line and the field where another program has written a key as a number', async () => {
    const folder = await written();
    rewrite(folder, 'hierarchies.jsonl', (text) => text.replace(/"scopeKey":"(\d+)"/, '"scopeKey":$1'));
    await expect(readWhole(await openBundle(folder), 'hierarchies')).rejects.toThrow(
      'line 1 of hierarchies.jsonl: Expected value.scopeKey to be a key, as a string of digits in entry 1',
    );
  });
});
