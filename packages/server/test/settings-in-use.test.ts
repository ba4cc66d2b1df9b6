// A setting that is said to be applied does something: it has a field of some part of the server, or is read here.
import { readdirSync, readFileSync } from 'node:fs';
import { SETTINGS } from '@grevy/configuration';
import { expect, it } from 'vitest';

const DIRECTORY = new URL('../src/configuration/', import.meta.url);
/** They combine several settings into one value. */
const COMBINING = [
  'compatibility.ts',
  'authentication-mode.ts',
  'job-policies.ts',
  'installation/statement.ts',
].map((file) => new URL(`../../configuration/src/${file}`, import.meta.url));
/** It reads the mirror of `nats-server`, from which no server downloads. */
const OF_COMMAND_LINE = new URL('../../cli/src/nats/fetch-nats.ts', import.meta.url);

it('has no setting that nobody uses', () => {
  const source = readdirSync(DIRECTORY)
    .map((file) => readFileSync(new URL(file, DIRECTORY), 'utf8'))
    .concat([...COMBINING, OF_COMMAND_LINE].map((file) => readFileSync(file, 'utf8')))
    .join('\n');
  const isRead = (path: string): boolean => {
    const group = path.slice(0, path.lastIndexOf('.'));
    // Groups with the same names are read alike, by their prefix, and so are those of a group.
    return [`'${path}'`, `'${group}'`, `\`${group}.\${`].some((text) => source.includes(text));
  };
  const unused = Object.entries(SETTINGS)
    .filter(([, setting]) => setting.effect.kind === 'applied')
    .filter(([path, setting]) => !('field' in setting && setting.field !== undefined) && !isRead(path))
    .map(([path]) => path);

  expect(unused).toEqual([]);
});
