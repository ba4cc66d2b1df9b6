// `grevy erase` and `grevy documents` delete only what they have shown, and only after a confirmation.
import { describe, expect, it } from 'vitest';
import { CASES_PER_ERASURE, DOCUMENTS_PER_DELETION } from '../src/limits.js';
import { bodiesOf, DATE, grevy, inTurn, pageOf, PRINTED_DATE, rejected } from './mock-api.js';
import { onTerminal } from './mock-process.js';

const SEARCH = 'POST /grevy/documents/search';
const keysOf = (length: number) => Array.from({ length }, (_, index) => String(index + 1));

describe('grevy erase', () => {
  const ERASURE = 'POST /grevy/process-instances/erasure';
  const erased = { cases: 1, calledInstances: 2, messages: 3, documents: 4 };
  const COUNTS = '1 case with 2 called instances, 3 messages and 4 documents';
  const kept = { sharedMessages: 0, waitingMessages: 0, documents: 0 };
  const many = keysOf(CASES_PER_ERASURE * 2);
  const erase = (flags: string, preview = {}, routes = {}) =>
    grevy(`erase process:order${flags}`, {
      [`${ERASURE}-dry-run`]: {
        processInstanceKeys: ['1'],
        skipped: [],
        linked: [],
        erased,
        kept,
        ...preview,
      },
      [ERASURE]: { erased, isComplete: true },
      [SEARCH]: pageOf([]),
      ...routes,
    });

  it.each([
    [' --dry-run --yes', {}, 0, `This would erase ${COUNTS}.\n`],
    ['', { processInstanceKeys: [] }, 0, 'Found no finished case that you may erase.\n'],
    [
      '',
      { kept: { ...kept, documents: 1 } },
      2,
      `grevy: Keeps 1 document that something else refers to or owns.\nErase ${COUNTS}? Confirm with --yes, or preview with --dry-run\n`,
    ],
    [' --yes --max-cases 1e3', {}, 2, 'grevy: --max-cases needs a number, but got "1e3"\n'],
  ])('erases nothing with "%s" and the preview %j', async (flags, preview, exitCode, text) => {
    const result = await erase(flags, preview);
    expect([result.exitCode, result.stdout + result.stderr, bodiesOf(result, ERASURE)]).toEqual([
      exitCode,
      text,
      [],
    ]);
  });

  it('erases after a yes at the terminal, and tells of documents without a case', async () => {
    const questions = onTerminal();
    const { lines, requests } = await erase(
      ' --max-cases 5',
      {},
      { [SEARCH]: pageOf([{}], { endCursor: 'c' }) },
    );
    expect(questions).toEqual([`Erase ${COUNTS}? [y/N] `]);
    expect(lines.slice(0, 2)).toEqual([`Erased ${COUNTS}.`, expect.stringMatching(/^There are documents/)]);
    expect([requests[0][1].maxCases, requests[2][1].filter]).toEqual([5, { isReferenced: false }]);
    expect((await erase(' --json')).exitCode).toBe(2);
  });

  it('erases the previewed cases in parts, and is complete only if every part is', async () => {
    const result = await erase(
      ' --yes --json --with-waiting-messages',
      { processInstanceKeys: many },
      {
        [ERASURE]: inTurn(
          { erased, isComplete: true, batchOperationKey: null },
          { erased, isComplete: false, batchOperationKey: '9' },
        ),
      },
    );
    expect(bodiesOf(result, ERASURE)).toMatchObject(
      [many.slice(0, CASES_PER_ERASURE), many.slice(CASES_PER_ERASURE)].map(($in) => ({
        filter: { processInstanceKey: { $in } },
        includeWaitingMessages: true,
      })),
    );
    expect(JSON.parse(result.stdout)).toEqual({
      processInstanceKeys: many,
      skipped: [],
      linked: [],
      kept,
      erased: { cases: 2, calledInstances: 4, messages: 6, documents: 8 },
      batchOperationKeys: ['9'],
      isComplete: false,
      hasUnreferencedDocuments: false,
    });
  });

  it.each([
    [1, 1, 1],
    [1, 0, 2],
    [0, 1, 2],
  ])(
    'with %i skipped cases and %i kept messages sends %i requests',
    async (count, waitingMessages, parts) => {
      const skipped = keysOf(count).map(() => ({ processInstanceKey: '999', reason: 'ACTIVE' }));
      const result = await erase(' --yes', {
        processInstanceKeys: many,
        skipped,
        kept: { ...kept, waitingMessages },
      });
      expect([bodiesOf(result, ERASURE).length, result.exitCode]).toEqual([parts, count]);
    },
  );

  it.each([rejected(403), pageOf([], { endCursor: 'c' })])(
    'gives no all-clear after the documents %j',
    async (documents) => {
      const { lines } = await erase(
        ' --yes',
        {},
        { [SEARCH]: documents, [ERASURE]: { erased, isComplete: false } },
      );
      expect(lines.slice(0, 2)).toEqual([
        `The server is still erasing ${COUNTS}.`,
        expect.stringMatching(/^There may be documents/),
      ]);
    },
  );
});

describe('grevy documents', () => {
  const DELETION = 'POST /grevy/documents/deletion';
  const documentOf = (documentId: string) => ({
    documentId,
    fileName: 'a.pdf',
    size: 5,
    uploadedBy: 'ana',
    uploadedAt: DATE,
    isReferenced: documentId === '1',
  });

  it('lists all pages, the oldest document first', async () => {
    const result = await grevy('documents --uploader ana --older-than 2026-05-01T00:00Z', {
      [SEARCH]: inTurn(
        pageOf([documentOf('1')], { endCursor: 'c' }),
        pageOf([{ ...documentOf('2'), uploadedAt: '2025-01-01T00:00:00', uploadedBy: null }]),
      ),
    });
    const filter = { uploadedBy: 'ana', uploadedBefore: '2026-05-01T00:00:00.000Z' };
    expect(bodiesOf(result, SEARCH)).toEqual(
      [null, 'c'].map((after) => ({ filter, page: { limit: 10_000, after } })),
    );
    expect(result.lines.slice(1)).toEqual([
      '2|a.pdf|5|2025-01-01 00:00:00|no',
      `1|a.pdf|5|ana|${PRINTED_DATE}|yes`,
    ]);
  });

  it.each([
    ['--yes', ['1'], 2, 'Name the IDs'],
    ['--uploader=\t --yes', ['1'], 2, '--uploader needs'],
    ['--older-than soon --yes', ['1'], 2, '--older-than needs a time'],
    ['1 --dry-run --yes', ['1'], 0, 'a.pdf'],
    ['1 2', ['1', '2'], 2, 'Delete 2 documents, including 1 still referenced?'],
    ['2', ['2'], 2, 'Delete 1 document?'],
    ['3', [], 1, '1 document did not exist or did not match, such as "3"'],
  ])('deletes nothing for "delete %s"', async (words, ids, exitCode, text) => {
    const result = await grevy(`documents delete ${words}`, { [SEARCH]: pageOf(ids.map(documentOf)) });
    expect([result.exitCode, bodiesOf(result, DELETION)]).toEqual([exitCode, []]);
    expect(result.stdout + result.stderr).toContain(text);
  });

  it.each([
    ['', 0],
    [' --json', 2],
  ])('asks at a terminal unless a program reads the output (%s)', async (flag, exitCode) => {
    onTerminal();
    const page = pageOf([documentOf('2')]);
    expect(await grevy(`documents delete 2${flag}`, { [SEARCH]: page, [DELETION]: page })).toMatchObject({
      exitCode,
    });
  });

  it('repeats the filter in each deletion, and names a document that has got a reference meanwhile', async () => {
    const ids = keysOf(DOCUMENTS_PER_DELETION * 2);
    const result = await grevy('documents delete --unreferenced --yes', {
      [SEARCH]: pageOf(ids.map(documentOf)),
      [DELETION]: ({ filter }) => pageOf(filter.documentIds.filter((id) => id !== '7').map(documentOf)),
    });
    expect(bodiesOf(result, DELETION).map(({ filter }) => filter)).toEqual(
      [ids.slice(0, DOCUMENTS_PER_DELETION), ids.slice(DOCUMENTS_PER_DELETION)].map((documentIds) => ({
        isReferenced: false,
        documentIds,
      })),
    );
    expect(result).toMatchObject({
      exitCode: 1,
      lines: [`Deleted ${ids.length - 1} documents.`],
      stderr: expect.stringContaining('such as "7"'),
    });
  });
});
