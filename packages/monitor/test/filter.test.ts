/** The search line: each term is a field of the filter of `POST /v2/process-instances/search`. */
import { describe, expect, it } from 'vitest';
import { filterTextOf, parsedFilter, termsOf, textOf, withTerm } from '../src/instances/filter.js';

describe('a search line', () => {
  it.each([
    ['state:active', { state: 'ACTIVE' }],
    ['state:incident', { state: 'ACTIVE', hasIncident: true }],
    ['state:completed,canceled', { state: { $in: ['COMPLETED', 'TERMINATED'] } }],
    ['state:any', {}],
    ['process:order version:7', { processDefinitionId: 'order', processDefinitionVersion: 7 }],
    ['process:order,invoice', { processDefinitionId: { $in: ['order', 'invoice'] } }],
    ['key:2251799813685251', { processInstanceKey: '2251799813685251' }],
    ['2251799813685251', { processInstanceKey: '2251799813685251' }],
    ['parent:none', { parentProcessInstanceKey: { $exists: false } }],
    ['state:active element:charge', { state: 'ACTIVE', elementId: 'charge', elementInstanceState: 'ACTIVE' }],
    ['error:"timed out"', { errorMessage: { $like: '*timed out*' } }],
    ['error:100%*', { errorMessage: { $like: '*100%\\**' } }],
    [
      'var.country="DE" var.total=42',
      {
        variables: [
          { name: 'country', value: '"DE"' },
          { name: 'total', value: '42' },
        ],
      },
    ],
    ['business:A-1', { variables: [{ name: 'businessKey', value: '"A-1"' }] }],
    ['started:>2026-12-01T10:00Z', { startDate: { $gte: '2026-12-01T10:00:00.000Z' } }],
    ['ended:<2026-12-01T10:00Z', { endDate: { $lt: '2026-12-01T10:00:00.000Z' } }],
  ])('%s', (text, filter) => {
    expect(parsedFilter(text)).toMatchObject({ filter, validationError: undefined });
    expect(Object.keys(parsedFilter(text).filter)).toEqual(Object.keys(filter));
  });

  it.each([
    ['state:running', 'state:active, state:incident'],
    ['started:yesterday', 'started:>2026-12-01'],
    ['colour:red', 'There is no term ‘colour:’'],
  ])('says what is wrong with %s', (text, part) => {
    expect(parsedFilter(text).validationError).toContain(part);
  });

  it('keeps its other terms when one is replaced', () => {
    const text = 'element:charge error:"timed out" var.note="a b"';
    expect(textOf(termsOf(text))).toBe(text);
    expect(withTerm(text, 'element', 'pay')).toBe('error:"timed out" var.note="a b" element:pay');
  });

  it('reads the addresses of other tools', () => {
    const filter = (query: string) => filterTextOf(new URLSearchParams(query));
    expect(filter('active=true&incidents=true')).toBe('state:active');
    expect(filter('incidents=true&flowNodeId=charge')).toBe('state:incident element:charge');
    expect(filter('completed=true&canceled=true')).toBe('state:completed,canceled');
    expect(filter('process=order')).toBeUndefined();
  });
});
