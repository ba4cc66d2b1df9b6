// One list of fields gives a resource its filter, its sort fields and its results.
import type { JsonText } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { flag, key, Place, resource, text, textComparisons } from '../src/index.js';

const notes = resource(
  {},
  {
    noteKey: { result: key, filter: key, sort: true },
    title: { result: text, filter: textComparisons },
    isTruncated: { result: flag, only: 'search' },
    content: { result: text, only: 'get' },
    isRead: { filter: flag },
  },
);

function read(request: object) {
  const place = new Place('');
  const value = notes.searchRequest.read(JSON.stringify(request) as JsonText, place);
  return { value, errors: place.validationErrors };
}

it('reads a filter and a sort order by its fields', () => {
  const { value, errors } = read({ filter: { title: { $like: 'a*' } }, sort: [{ field: 'noteKey' }] });
  expect(errors).toEqual([]);
  expect(value).toMatchObject({
    filter: { filters: [{ field: 'title', comparison: { operator: '$like', value: 'a*' } }] },
    sort: [{ field: 'noteKey', order: 'ASC' }],
  });
});

it('rejects a field that is not meant for filters or for sorting', () => {
  expect(read({ filter: { content: 'a' }, sort: [{ field: 'title' }] }).errors).toEqual([
    {
      kind: 'invalid',
      text: 'Request property [filter.content] is unknown; known are: noteKey, title, isRead',
    },
    { kind: 'unreadable', property: 'sort[0].field' },
  ]);
});

it('describes what a search returns, and what a request by key returns', () => {
  expect(notes.searchResult.shape(new Map())['required']).toEqual(['noteKey', 'title', 'isTruncated']);
  expect(notes.getResult.shape(new Map())['required']).toEqual(['noteKey', 'title', 'content']);
});

it.each(['constructor', '__proto__'])('rejects the filter field %s like any unknown one', (name) => {
  const { errors } = read({ filter: { [name]: 'a' } });
  expect(errors).toEqual([{ kind: 'invalid', text: expect.stringContaining(`[filter.${name}] is unknown`) }]);
});
