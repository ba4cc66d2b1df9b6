import { expect, it } from 'vitest';
import { bpmnSchema } from '../src/schema/bpmn-schema.js';

// A content model is compiled when a document first uses it, so a mistake in a rare one would show only then.
it('compiles the content model of every type', () => {
  const types = [...bpmnSchema().types.values()];
  expect(types.filter(({ content }) => content !== undefined)).toHaveLength(types.length);
});
