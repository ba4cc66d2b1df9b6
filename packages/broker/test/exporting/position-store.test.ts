// The file with the positions of the exporters. Damage must never pass for a position, or for an exporter that has none yet.
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { expect, it } from 'vitest';
import { positionsOf, positionsText, positionStoreIn } from '../../src/exporting/position-store.js';

const FULL = {
  position: 9,
  metadata: Buffer.of(0, 255),
  deliveredPosition: 8,
  isReleased: true,
  isNamedByUser: true,
  basePosition: 3,
  jobsBasePosition: 4,
  unresolvedRecords: 2,
  isGivenUp: true,
  recordFormat: '8.3',
};
const POSITIONS = new Map([
  ['search', FULL],
  ['new', { position: -1, metadata: undefined }],
]);
const TEXT = positionsText(POSITIONS);

it('reads every field that it has stored', () => {
  expect(positionsOf(TEXT, 'here')).toStrictEqual(POSITIONS);
});

it.each([
  {},
  { basePosition: -2, jobsBasePosition: '4', unresolvedRecords: 0.5, isGivenUp: false },
  { recordFormat: 'of a later release', laterField: 1 },
])('reads an entry without a checksum, and ignores %j', (fields) => {
  expect(positionsOf(JSON.stringify({ a: { position: 0, ...fields } }), 'here')).toStrictEqual(
    new Map([['a', { position: 0, metadata: undefined }]]),
  );
});

it.each([
  '',
  '7',
  'null',
  '[]',
  '{"a":7}',
  '{"a":null}',
  '{"a":{}}',
  '{"a":{"position":"7"}}',
  '{"a":{"position":-2}}',
  '{"a":{"position":1.5}}',
  '{"a":{"position":9007199254740993}}',
  '{"a":{"position":7,"deliveredPosition":null}}',
  '{"a":{"position":7,"metadata":[1]}}',
  TEXT.replace('"position": 9', '"position": 8'),
])('reports damage (%#)', (text) => {
  expect(() => positionsOf(text, 'here')).toThrow(/^here is damaged/);
});

it('takes a missing file for no positions, but not a file that cannot be read', async () => {
  expect(await positionStoreIn(directoryWith()).load()).toEqual(new Map());
  await expect(positionStoreIn(directoryWith({ 'exporters.json/x': '' })).load()).rejects.toThrow('EISDIR');
});
