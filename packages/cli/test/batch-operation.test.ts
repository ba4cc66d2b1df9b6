// How many rows a batch command may select.
// @module-tag long
import { expect, it, vi } from 'vitest';
import { runBatchOperation } from '../src/commands/instances/batch-operation.js';
import { MAX_SELECTED_ROWS } from '../src/limits.js';

/** @returns the number of rows that a dry run selects from a search with so many results */
async function selectedOf(total: number) {
  const send = async (_method, _path, { page: { limit, after = '0' } }) => {
    const count = Math.min(limit, total - Number(after));
    const endCursor = count === 0 ? null : String(Number(after) + count);
    return { items: Array(count).fill({ key: '1' }), page: { endCursor } };
  };
  const preview = vi.fn();
  await runBatchOperation({ send }, { keyField: 'key', noun: 'job', preview }, { dryRun: true });
  return preview.mock.calls[0][0].length;
}

it('selects exactly as many rows as the limit allows', async () => {
  expect(await selectedOf(MAX_SELECTED_ROWS)).toBe(MAX_SELECTED_ROWS);
});

it('rejects one row more', async () => {
  await expect(selectedOf(MAX_SELECTED_ROWS + 1)).rejects.toThrow(/finds more than .* \(MAX_SELECTED_ROWS\)/);
});
