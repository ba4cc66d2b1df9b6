// The variables of activated and yielded jobs refer to earlier records, and a reader puts the values back (ADR 244).
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { propertyTest, tableTest } from '@grevy/test-support/cases/quick-and-long';
import { documentEntries, documentFromEntries } from '../src/documents.js';
import { JobVariableReader } from '../src/job-variables/job-variable-reader.js';
import { JobVariableWriter } from '../src/job-variables/job-variable-writer.js';
import { makeKey } from '../src/key.js';
import { RECENT_VARIABLES_LENGTH, RECENT_VARIABLES_RECORDS } from '../src/limits.js';
import type { AnyRecord } from '../src/record.js';
import { VALUE_TYPES } from '../src/value-types.js';
import { recordOf, SCOPE_KEY, variableRecord } from './plain-records.js';

const SCOPES = [SCOPE_KEY, makeKey(1, 60), makeKey(1, 7)];
const NAMES = ['a', 'ä "b"', ''];
const LONG = `"${'x'.repeat(60)}"`;
const VALUES = [
  '1',
  '1'.repeat(60),
  '1'.repeat(61),
  LONG,
  `[${LONG},null]`,
  `[1,${LONG},{"}":"\\u0001,€"}]`,
  `{"a":${LONG},"b\\\\":[]}`,
];

const jobWith = (variables: string) =>
  VALUE_TYPES.JOB.value.create({ processInstanceKey: SCOPE_KEY, variables });
const activation = (...documents: string[]) =>
  recordOf('JOB_BATCH', 'ACTIVATED', { type: 't', jobs: documents.map(jobWith) });
const yielding = (document: string) => recordOf('JOB', 'YIELD', jobWith(document), { recordType: 'COMMAND' });
const endOf = (key: number) =>
  ({ ...activation(), valueType: 'PROCESS_INSTANCE', intent: 'ELEMENT_COMPLETED', key }) as AnyRecord;
const variablesOf = ({ valueType, value }: AnyRecord): string[] =>
  (valueType === 'JOB' ? [value] : (value.jobs ?? [])).map(({ variables }) => variables);

class Log {
  readonly whole: AnyRecord[] = [];
  readonly stored: AnyRecord[] = [];
  scopeKey: number | undefined = SCOPE_KEY;
  #writer = new JobVariableWriter(() => this.scopeKey);

  failOver(): void {
    this.#writer = new JobVariableWriter(() => this.scopeKey);
  }

  append(record: AnyRecord): AnyRecord {
    this.whole.push({ ...record, position: this.whole.length + 1 });
    this.stored.push(this.#writer.toStored(this.whole.at(-1)));
    return this.stored.at(-1);
  }

  readFrom(position: number, reader = new JobVariableReader()): AnyRecord[] {
    return this.stored.slice(position - 1).map((record) => reader.fromStored(record));
  }
}

const arbitraryStep = fc.record({
  kind: fc.nat(11),
  scopeKey: fc.constantFrom(...SCOPES),
  name: fc.constantFrom(...NAMES),
  value: fc.constantFrom(...VALUES),
  itemIndex: fc.nat(4),
});

/** Variables also change without a record, as in an import, and the writer is also told wrong scopes. */
const arbitraryLog = fc.array(arbitraryStep, { minLength: 20, maxLength: 60 }).map((steps) => {
  const log = new Log();
  const scopes = new Map(SCOPES.map((key) => [key, new Map<string, string>()]));
  for (const { kind, scopeKey, name, value, itemIndex } of steps) {
    const variables = scopes.get(scopeKey);
    const document = documentFromEntries(variables);
    log.scopeKey = itemIndex === 4 ? [undefined, SCOPE_KEY][kind % 2] : scopeKey;
    if (kind <= 3) variables.set(name, value);
    if (kind <= 2) log.append(variableRecord('UPDATED', scopeKey, name, value));
    if (kind === 4) {
      const update = variableRecord('ITEM_UPDATED', scopeKey, name, '7');
      log.append({ ...update, value: { ...update.value, itemIndex } });
      const old = variables.get(name);
      if (old?.startsWith(`[${LONG}`) && itemIndex === 1) variables.set(name, `[${LONG},7]`);
    }
    if (kind === 5) log.append(endOf(scopeKey));
    if (kind === 6) log.failOver();
    if (kind === 7) log.append(yielding(document));
    if (kind >= 8) log.append(activation(document, '{}', document));
  }
  return log;
});

propertyTest(
  'a reader gets what the writer was given, also when it begins at the base that another reader names',
  { quick: 20, full: 200 },
  async (numRuns) => {
    let omitted = 0;
    await fc.assert(
      fc.property(arbitraryLog, fc.nat(), (log, at) => {
        expect(log.readFrom(1)).toEqual(log.whole);
        omitted += JSON.stringify(log.whole).length - JSON.stringify(log.stored).length;

        const position = at % (log.stored.length + 1);
        const first = new JobVariableReader();
        for (const record of log.stored.slice(0, position)) first.fromStored(record);
        const base = first.basePosition ?? position + 1;
        expect(log.readFrom(base).slice(position + 1 - base)).toEqual(log.whole.slice(position));
      }),
      { numRuns },
    );
    expect(omitted).toBeGreaterThan(numRuns * 300);
  },
);

propertyTest(
  'a reader that lacks any records leaves variables out and counts them, but never gives another value',
  { quick: 20, full: 200 },
  async (numRuns) => {
    await fc.assert(
      fc.property(arbitraryLog, fc.nat(30), fc.nat(10), (log, gapStart, gapLength) => {
        const reader = new JobVariableReader();
        let lacking = 0;
        for (const record of log.stored.toSpliced(gapStart, gapLength)) {
          const expected = variablesOf(log.whole[record.position - 1]).map(documentEntries);
          variablesOf(reader.fromStored(record)).forEach((document, index) => {
            const entries = documentEntries(document);
            expect(expected[index]).toEqual(expect.arrayContaining([...entries]));
            lacking += expected[index].length - entries.length;
          });
        }
        expect(reader.missingValues).toBe(lacking);
      }),
      { numRuns },
    );
  },
);

test('the stored form stays as logs have it', () => {
  const log = new Log();
  log.append(variableRecord('CREATED', SCOPE_KEY, 'a', LONG));
  const document = `{"a":${LONG},"n":1,"b":${LONG}}`;

  const ofInstance = log.append(activation(document, document));
  log.scopeKey = SCOPES[1];
  const ofInnerScope = log.append(activation(`{"a":${LONG}}`, `{"a":${LONG}}`));

  expect(variablesOf(ofInstance)).toEqual([`{"a":\x01,"n":1,"b":\x02:${LONG}}`, '{"a":\x01,"n":1,"b":\x01}']);
  expect(variablesOf(ofInnerScope)).toEqual([`{"a":\x0210:${LONG}}`, '{"a":\x0110}']);
});

tableTest([
  ['records', RECENT_VARIABLES_RECORDS - 1, () => activation()],
  [
    'characters',
    15,
    () => variableRecord('UPDATED', SCOPES[1], 'b', 'x'.repeat(RECENT_VARIABLES_LENGTH / 16)),
  ],
])(
  'after too many further %s a value is written again, and its first record is not needed',
  (_, count, filler) => {
    const writer = new JobVariableWriter(() => SCOPE_KEY);
    const reader = new JobVariableReader();
    let position = 0;
    const pass = (record: AnyRecord) => {
      const stored = writer.toStored(Object.assign(record, { position: (position += 1) }));
      return { stored, read: reader.fromStored(stored) };
    };
    const document = `{"a":${LONG}}`;
    const other = filler();
    pass(variableRecord('CREATED', SCOPE_KEY, 'a', LONG));
    for (let i = 0; i < count; i += 1) pass(other);

    const last = pass(activation(document));
    expect(reader.basePosition).toBe(1);
    pass(other);
    const next = pass(activation(document));

    expect([last, next].map(({ stored }) => variablesOf(stored)[0].includes(LONG))).toEqual([false, true]);
    expect([last, next].flatMap(({ read }) => variablesOf(read))).toEqual([document, document]);
    expect(reader.basePosition).toBeGreaterThan(count);
  },
);

test('the rejection of a replayed yield has the values of the command, whatever has changed since', () => {
  const log = new Log();
  log.append(variableRecord('CREATED', SCOPE_KEY, 'a', LONG));
  const command = log.append(yielding(`{"a":${LONG}}`));
  log.failOver();
  log.append(variableRecord('UPDATED', SCOPE_KEY, 'a', VALUES[1]));
  const reader = new JobVariableReader();
  log.readFrom(1, reader);
  expect(reader.basePosition).toBe(1);

  const rejection = log.append({ ...command, recordType: 'COMMAND_REJECTION', sourceRecordPosition: 2 });

  expect(variablesOf(reader.fromStored(rejection))).toEqual([`{"a":${LONG}}`]);
  expect(reader.basePosition).toBe(3);
  expect(variablesOf(log.readFrom(3).at(-1))).toEqual(['{}']);
});
