// Values as people type, paste and save them: they mean what they look like, or the message names what nobody sees.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { readConfiguration } from '../src/read-configuration.js';
import { SETTINGS } from '../src/settings/settings.js';

const folder = mkdtempSync(join(tmpdir(), 'grevy-typed-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const DIRECTORY = SETTINGS['zeebe.broker.data.directory'];
const PORT = SETTINGS['zeebe.broker.gateway.network.port'];

function fromYaml(text: string) {
  const file = join(folder, 'application.yaml');
  writeFileSync(file, text);
  return readConfiguration({ file }).configuration;
}

describe('a variable', () => {
  it.each([
    ['of a file that Windows has saved', 'data\r'],
    ['of a file whose quotes the reader leaves in it', '"data"'],
    ['with both', "'data'\r"],
    ['pasted with a blank that has no width', '\u200bdata'],
  ])('%s', (_, value) => {
    const { configuration } = readConfiguration({ environment: { ZEEBE_BROKER_DATA_DIRECTORY: value } });
    expect(configuration.value(DIRECTORY)).toBe('data');
  });

  it('of an exporter has no carriage return either', () => {
    const environment = { ZEEBE_BROKER_EXPORTERS_SEARCH_ARGS_URL: '"http://search:9200"\r' };
    const { configuration } = readConfiguration({ environment });
    expect(configuration.givenLeaves(SETTINGS['zeebe.broker.exporters'])).toMatchObject([
      { raw: 'http://search:9200' },
    ]);
  });

  it('may have the name of the setting, as containers can', () => {
    const environment = { 'zeebe.broker.gateway.network.port': '26501' };
    expect(readConfiguration({ environment }).configuration.value(PORT)).toBe(26501);
  });
});

describe('a file', () => {
  it('may have invisible characters around a value', () => {
    expect(fromYaml('zeebe.broker.gateway.network.port: 26501\u00a0\n').value(PORT)).toBe(26501);
  });

  it.each([
    [
      'a blank of a web page behind a colon',
      'zeebe:\n  a: 1\n  b:\u00a02\n',
      'Line 3 has the invisible character U+00A0',
    ],
    [
      'such blanks before a name',
      'zeebe:\n\u00a0\u00a0broker: 1\n',
      ':2 has a name with the invisible character U+00A0',
    ],
    [
      'no blank behind a colon',
      'zeebe.log.level:info\n',
      'write "name: value", with a space after the colon',
    ],
    ['typographic quotes', 'zeebe.broker.data.directory: “data”\n', 'got typographic quotes: “data”'],
  ])('with %s is refused', (_, text, message) => {
    expect(() => fromYaml(text)).toThrow(message);
  });
});

describe('the highest key of another engine', () => {
  const floorOf = (text: string) =>
    fromYaml(`grevy.data.keysAbove: ${text}`).value(SETTINGS['grevy.data.keysAbove']);

  it.each([
    ['2251799813685249', 1],
    // Partitions 5 and 4095, whose keys no number holds exactly.
    ['11258999068426241', 1],
    ['"9221120237041090563"', 3],
  ])('%s is read exactly, and leaves a margin', (text, counter) => {
    expect(floorOf(text)).toBe(counter + 2 ** 36);
  });

  it.each(['225179981368524', '-2251799813685249', '2.251799813685249e+15', '9223372036854775808', 'high'])(
    '%s is no key',
    (text) => {
      expect(() => floorOf(text)).toThrow(/grevy\.data\.keysAbove.*expected a key with all its digits/s);
    },
  );

  it('is refused if it would leave too few keys', () => {
    expect(() => floorOf('2351799813685249')).toThrow('key number 100000000000001 of partition 1');
  });
});
