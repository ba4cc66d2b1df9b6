// The rules of form fields with entries that pass and fail, for the server's check and for the page.

export const field = (type: string, key: string, more = {}) => ({ type, key, ...more });
export const group = (more: object, ...components: object[]) => ({ type: 'group', ...more, components });
export const list = (more: object, ...components: object[]) => ({
  type: 'dynamiclist',
  path: 'rows',
  ...more,
  components,
});
export const hiddenIf = (hide: string) => ({ conditional: { hide } });
export const computed = (key: string, expression: string, more = {}) =>
  field('expression', key, { expression, ...more });

const text = (validate: object) => field('textarea', 'x', { validate });
const number = (more: object) => field('number', 'x', more);

/** The field `x`, what it accepts and what it rejects. The form is opened with `limit` = 3. */
export const FORM_RULES: readonly (readonly [object, readonly unknown[], readonly unknown[]])[] = [
  [text({ required: true }), ['a'], ['', ' ']],
  [text({ minLength: 2, maxLength: '=limit' }), ['', 'ab', 'ab '], ['a ', 'abc ', 'abcd', '😀😀']],
  [text({ maxLength: '=absent' }), ['abcd'], []],
  [
    text({ validationType: 'email' }),
    ['a@b', "o'n+x@a-b.de"],
    ['a', 'a@-b', 'ä@b', 'a@b.', 'a@b\n', 'a,b@c'],
  ],
  [text({ validationType: 'phone' }), ['+4930664040900', '004930123456'], ['030123', '+49 30 123', '+4930']],
  [text({ pattern: '^DE\\d{2}$' }), ['DE12', ''], ['DE1', 'DE12\n']],
  [text({ pattern: '^[[&&a]\\s\\p{L}.{2}$' }), ['&\u00a0p{L}😀'], ['a aaa']],
  [text({ pattern: '^(?<a_b>[^])\\k<a_b>\\b' }), ['aaä'], ['ab', 'aab']],
  [text({ pattern: '(' }), [''], ['(']],
  [number({ validate: { required: true, min: 0.01, max: '=limit' } }), [0.01, 3], [null, 0, -5, 3.01]],
  [number({ decimalDigits: 2 }), [1.25, 100, null], [1.2555, 1e-7]],
  [number({ decimalDigits: 0 }), [0, -7], [0.5]],
  [number({ increment: '0.1' }), [0.3, -0.7], [0.35]],
  [
    number({ serializeToString: true, decimalDigits: 1, validate: { max: '=9007199254740993' } }),
    ['1.50', '9007199254740993'],
    ['1.55', '9007199254740994'],
  ],
  [field('datetime', 'x'), ['2028-02-29', null], ['2027-02-29', 'soon']],
  [field('datetime', 'x', { disallowPassedDates: true }), ['2999-01-01'], ['2020-01-01']],
  [
    field('datetime', 'x', { subtype: 'time', use24h: true, timeInterval: 30 }),
    ['14:30'],
    ['14:15', '25:00'],
  ],
];
