// The preview of a correction names the elements of the calling processes too.
import './mock-page.js';
import { expect, it } from 'vitest';
import { nameAmong } from '../src/repair/element-names.js';

const modelWith = (names: object) => ({
  elements: new Map(Object.entries(names).map(([id, name]) => [id, { id, name }])),
});

it('takes a name from the own model, or else from the nearest caller', () => {
  const own = modelWith({ check: 'check' });
  const callers = [modelWith({ check: 'Check', risk: 'Rate the risk' }), modelWith({ risk: 'Risk' })];
  expect(['check', 'risk', 'other'].map((id) => nameAmong(own, callers, id))).toEqual([
    'check',
    'Rate the risk',
    'other',
  ]);
});
