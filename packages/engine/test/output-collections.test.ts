// Long output collections are logged item by item (ADR 244).
import { isListUpdate, listWindowEnd, UpdatedLists } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { completeItems, listsAfter, startLongLoop } from '@grevy/test-support/engine/long-loop';

const ITEMS = 120;

const updatesOf = ({ records }) => records.filter(isListUpdate);

it('logs the items, from which follow the whole lists', { tags: 'long' }, () => {
  const itemwise = startLongLoop(ITEMS);
  const expected = listsAfter(completeItems(itemwise, ITEMS));
  const lists = new UpdatedLists();
  const rebuilt = itemwise.records.map((record) => {
    if (!isListUpdate(record)) return record;
    lists.apply(record);
    return lists.wholeRecordOf(record);
  });
  const results = rebuilt.filter(({ intent, value }) => intent === 'UPDATED' && value.name === 'results');

  expect(updatesOf(itemwise).map(({ intent }) => intent)).toEqual([
    'LIST_UPDATED',
    ...Array(ITEMS - 1).fill('ITEM_UPDATED'),
  ]);
  expect(results.map(({ value }) => JSON.parse(value.value))).toEqual(expected);
});

it('is replayed to the same state in the middle, and goes on item by item', () => {
  const driver = startLongLoop(ITEMS);
  completeItems(driver, 5);
  const before = driver.state.tables.dump();

  driver.restart();

  expect(driver.state.tables.dump()).toEqual(before);
  completeItems(driver, 1);
  expect(updatesOf(driver).at(-1)).toMatchObject({ intent: 'ITEM_UPDATED' });
});

it('writes the whole list again in the next window of the log', () => {
  const driver = startLongLoop(ITEMS);
  completeItems(driver, 2);

  // The driver takes the next position from the number of its records.
  driver.records.length = listWindowEnd(driver.records.length);
  completeItems(driver, 2);

  const [, , base, change] = updatesOf(driver);
  expect(base).toMatchObject({ intent: 'LIST_UPDATED', value: { basePosition: base.position } });
  expect(change).toMatchObject({ intent: 'ITEM_UPDATED', value: { basePosition: base.position } });
});

it('writes the whole list again after a client has replaced it', () => {
  const driver = startLongLoop(ITEMS);
  completeItems(driver, 2);
  const { scopeKey } = updatesOf(driver)[0].value;
  const variables = JSON.stringify({ results: Array(ITEMS).fill('replaced') });

  driver.send('VARIABLE_DOCUMENT', 'UPDATE', -1, { scopeKey, updateSemantics: 'LOCAL', variables });
  completeItems(driver, 1);

  const { intent, value } = updatesOf(driver).at(-1);
  expect(intent).toBe('LIST_UPDATED');
  expect(JSON.parse(value.value).filter((item) => item === 'replaced')).toHaveLength(ITEMS - 1);
});
