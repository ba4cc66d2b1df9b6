// References to documents within the JSON text of a variable.
import { expect, it } from 'vitest';
import { previewOf, splitAtDocuments } from '../src/values/document-parts.js';

const reference = (documentId, metadata = {}) => ({
  'camunda.document.type': 'camunda',
  documentId,
  metadata,
});
const json = (documentId, metadata) => JSON.stringify(reference(documentId, metadata));

it('finds references in lists and objects, and leaves numbers as they are written', () => {
  expect(splitAtDocuments(`{"n":12345678901234567890,"files":[${json('a')},{"b":${json('b')}}]}`)).toEqual([
    '{"n":12345678901234567890,"files":[',
    reference('a'),
    ',{"b":',
    reference('b'),
    '}]}',
  ]);
});

it('takes the outermost reference, and none that a string or a truncated text has', () => {
  const inner = { of: reference('inner') };
  expect(splitAtDocuments(json('outer', inner))).toEqual([reference('outer', inner)]);
  for (const text of [JSON.stringify([json('a'), 'camunda.document.type']), json('a').slice(0, -1)])
    expect(splitAtDocuments(text)).toEqual([text]);
});

it.each(['..', '', '\ud800', 7])('leaves a reference with the ID %j as JSON', (documentId) => {
  expect(splitAtDocuments(json(documentId))).toEqual([json(documentId)]);
});

it('never cuts a preview within a reference or a character', () => {
  expect(previewOf(`[${json('a')},"abcdef"]`, 30, 1)).toEqual({
    parts: ['[', reference('a'), ',"ab'],
    isCut: true,
  });
  expect(previewOf('123', 3, 1)).toEqual({ parts: ['123'], isCut: false });
  expect(previewOf('"a😀"', 3, 1)).toEqual({ parts: ['"a'], isCut: true });
});

it('ends a preview after a word or a line', () => {
  expect(previewOf('"Water damage"', 10, 1).parts).toEqual(['"Water']);
  expect(previewOf('"Water damage here"', 13, 1).parts).toEqual(['"Water damage']);
  expect(previewOf(`[\n${json('a')},\n1,\n2\n]`, 99, 3)).toEqual({
    parts: ['[\n', reference('a'), ',\n1,'],
    isCut: true,
  });
  expect(previewOf('[\n1\n]', 99, 3).isCut).toBe(false);
});
