import { expect, it } from 'vitest';
import { dmnSchema } from '../src/schema/dmn-schema.js';

// A content model is compiled when a document first uses it, so a mistake in a rare one would show only then.
it.each([
  'http://www.omg.org/spec/DMN/20151101/dmn.xsd',
  'http://www.omg.org/spec/DMN/20180521/MODEL/',
  'https://www.omg.org/spec/DMN/20191111/MODEL/',
  'https://www.omg.org/spec/DMN/20211108/MODEL/',
  'https://www.omg.org/spec/DMN/20230324/MODEL/',
])('compiles the content model of every type of %s', (namespace) => {
  const types = [...dmnSchema(namespace).types.values()];
  expect(types.filter(({ content }) => content !== undefined)).toHaveLength(types.length);
});
