/** `grevy documents`: lists and deletes documents by uploader, age and whether anything refers to them. */
import type { DocumentPage, ListedDocument } from '@grevy/api';
import type { Filter } from '@grevy/api/search';
import { timeOption } from '../../import/time-option.js';
import { DOCUMENTS_PER_DELETION, MAX_LISTED_ROWS } from '../../limits.js';
import type { RestClient } from '../../rest/rest-client.js';
import { confirm } from '../../terminal/confirm.js';
import { counted } from '../../terminal/counted.js';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';
import { formatDate } from '../../terminal/format-date.js';
import { printResult } from '../../terminal/output.js';
import { ProgressBar } from '../../terminal/progress-bar.js';
import type { Column } from '../../terminal/table.js';
import type { BatchOptions } from '../instances/batch-operation.js';
import { printItems } from '../listing.js';

interface DocumentOptions extends BatchOptions {
  readonly uploader?: string;
  readonly olderThan?: string;
  readonly unreferenced?: boolean;
}

const SEARCH = '/grevy/documents/search';
const DELETION = '/grevy/documents/deletion';

const COLUMNS: readonly Column<ListedDocument>[] = [
  { title: 'ID', cell: (row) => row.documentId },
  { title: 'FILE', cell: (row) => row.fileName, canBeCut: true },
  { title: 'BYTES', cell: (row) => String(row.size) },
  { title: 'UPLOADER', cell: (row) => row.uploadedBy ?? '', canBeCut: true },
  { title: 'UPLOADED', cell: (row) => formatDate(row.uploadedAt) },
  { title: 'REFERENCED', cell: (row) => (row.isReferenced ? 'yes' : 'no') },
];

export async function listDocuments(
  ids: readonly string[],
  rest: RestClient,
  options: DocumentOptions,
): Promise<void> {
  printItems({ items: await allPages(SEARCH, filterOf(ids, options), rest) }, 'documents', COLUMNS, options);
}

/**
 * Deletes the selected documents. The server applies the filter again, so it keeps a document that has become referenced since
 * the confirmation.
 */
export async function deleteDocuments(
  ids: readonly string[],
  rest: RestClient,
  options: DocumentOptions,
): Promise<void> {
  const filter = filterOf(ids, options);
  if (Object.keys(filter).length === 0)
    throw new UsageFailure(
      'Name the IDs of documents, or select them with --uploader, --older-than or --unreferenced',
    );
  if (options.dryRun === true) return listDocuments(ids, rest, options);
  const found = await allPages(SEARCH, filter, rest);
  if (found.length > 0 && options.yes !== true) {
    const referenced = found.filter((row) => row.isReferenced).length;
    const question = `Delete ${counted(found.length, 'document')}${referenced > 0 ? `, including ${referenced} still referenced` : ''}`;
    await confirm(question, options.json !== true, 'Confirm with --yes, or preview with --dry-run');
  }
  const foundIds = found.map((row) => row.documentId);
  const items: ListedDocument[] = [];
  const bar = new ProgressBar('Deleting', options.json !== true);
  await bar.during(async () => {
    for (let first = 0; first < foundIds.length; first += DOCUMENTS_PER_DELETION) {
      bar.count(first, foundIds.length, 'document');
      const documentIds = foundIds.slice(first, first + DOCUMENTS_PER_DELETION);
      items.push(...(await allPages(DELETION, { ...filter, documentIds }, rest)));
    }
  });
  printResult(options, `Deleted ${counted(items.length, 'document')}.`, { items });
  const leftOut = new Set([...ids, ...foundIds]);
  for (const { documentId } of items) leftOut.delete(documentId);
  const [example] = leftOut;
  if (example !== undefined)
    throw new CommandFailure(
      `${counted(leftOut.size, 'document')} did not exist or did not match, such as "${example}"`,
    );
}

/**
 * Returns whether any document is unreferenced. Returns null if the first page is inconclusive, or if the caller cannot list
 * documents.
 */
export async function hasUnreferencedDocuments(rest: RestClient): Promise<boolean | null> {
  try {
    const request = { filter: { isReferenced: false }, page: { limit: 1 } };
    const { items, page } = await rest.send<DocumentPage>('POST', SEARCH, request);
    return items.length === 0 && page.endCursor !== null ? null : items.length > 0;
  } catch (error) {
    if (error instanceof CommandFailure) return null;
    throw error;
  }
}

function filterOf(ids: readonly string[], { uploader, olderThan, unreferenced }: DocumentOptions): Filter {
  if (uploader?.trim() === '') throw new UsageFailure('--uploader needs the name of a user or a client');
  const beforeMs = timeOption('--older-than', olderThan);
  return {
    ...(ids.length > 0 && { documentIds: ids }),
    ...(uploader !== undefined && { uploadedBy: uploader }),
    ...(beforeMs !== undefined && { uploadedBefore: new Date(beforeMs).toISOString() }),
    ...(unreferenced === true && { isReferenced: false }),
  };
}

async function allPages(path: string, filter: Filter, rest: RestClient): Promise<readonly ListedDocument[]> {
  const items: ListedDocument[] = [];
  let after: string | null = null;
  do {
    const found: DocumentPage = await rest.send('POST', path, {
      filter,
      page: { limit: MAX_LISTED_ROWS, after },
    });
    items.push(...found.items);
    after = found.page.endCursor;
  } while (after !== null);
  return items.sort((one, other) => Date.parse(one.uploadedAt) - Date.parse(other.uploadedAt));
}
