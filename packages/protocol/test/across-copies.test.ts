import { expect, it } from 'vitest';
import { recognizeAcrossCopies } from '../src/across-copies.js';

function copyOf(name: string) {
  class Copy extends Error {}
  recognizeAcrossCopies(Copy, name);
  return Copy;
}

it('recognizes an instance of another copy of the class', () => {
  const [First, Second] = [copyOf('Example'), copyOf('Example')];

  expect(new First() instanceof Second).toBe(true);
});

it('recognizes nothing else', () => {
  const [Example, Other] = [copyOf('Example'), copyOf('Other')];
  const others: unknown[] = [new Other(), new Error(), null, undefined, 'Example'];

  expect(others.filter((other) => other instanceof Example)).toEqual([]);
});

it('does not take an instance of the class for one of a subclass', () => {
  const Example = copyOf('Example');
  class Special extends Example {}

  expect(new Example() instanceof Special).toBe(false);
  expect(new Special() instanceof Special).toBe(true);
  expect(new Special() instanceof Example).toBe(true);
});
