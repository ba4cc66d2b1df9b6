// The monitor offers only the variables that the engine still has.
import './mock-page.js';
import { expect, it } from 'vitest';
import { editableScopes } from '../src/instance/variable-scopes.js';

it('offers no scope that has ended for editing', () => {
  const states = ['ACTIVE', 'COMPLETED', 'TERMINATED'];
  const elements = states.map((state) => ({ elementInstanceKey: state, state }));
  const scopes = new Map(['instance', ...states].map((key) => [key, key]));
  expect([...editableScopes(scopes, { elements }).keys()]).toEqual(['instance', 'ACTIVE']);
});
