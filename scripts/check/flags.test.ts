// Help, messages, pages and the manual write flags with dashes. Only `zbctl` shows the camel case of the original.
import { expect, it } from 'vitest';
import { USER_PAGES } from '@grevy/test-support/repository/pages';
import { filesBelow, readText } from '@grevy/test-support/repository/repository';

/** Flags of other programs: Camunda's restore script, which the image has too, and the TypeScript compiler. */
const FOREIGN_FLAGS = ['--backupId', '--noEmit', '--rootDir', '--outDir'];

it('finds no flag in camel case in what users read', () => {
  const files = [
    ...USER_PAGES,
    ...filesBelow('packages', /\.(tsx?|md)$/).filter((path) => /\/(src|template)\//.test(path)),
    ...filesBelow('examples', /\.(ts|md)$/),
  ];
  const found = files.flatMap((file) =>
    (readText(file).match(/--[a-z]+[A-Z]\w*/g) ?? [])
      .filter((flag) => !FOREIGN_FLAGS.includes(flag))
      .map((flag) => `${file}: ${flag}`),
  );

  expect(found).toEqual([]);
});
