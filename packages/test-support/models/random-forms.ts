// Random forms, with variables and with the actions of a person.
import * as fc from 'fast-check';
import { computed, field, group, hiddenIf, list } from './form-rules.js';

export const randomActions = fc.array(fc.tuple(fc.noBias(fc.nat(999)), fc.noBias(fc.nat(999))), {
  maxLength: 12,
  size: 'max',
});

const OPTIONS = [{ values: ['a', { label: 'B', value: 'b' }] }, { valuesKey: 'options' }];
const VALUES = [
  undefined,
  undefined,
  null,
  true,
  1,
  2.5,
  '2',
  'a',
  'b',
  ['a', 'c'],
  '2026-01-31',
  '2026-01-31T08:15:07.5+01:00[Europe/Berlin]',
  { k: 1 },
];

export const randomForm = fc.iterator(fc.noBias(fc.nat()), { minLength: Infinity }).map((numbers) => {
  const pick = (...items) => items[numbers.next().value % items.length];
  let count = 0;
  /** @param names what expressions may read; they read only earlier fields, so that the form settles */
  const scope = (names, prefix, depth) => {
    const name = () => pick(...names, names.at(-1));
    const condition = () => `=${name()} ${pick('= true', '= "a"', '> 1', '= null', 'in (1, "b", true)')}`;
    const access = () =>
      pick(
        {},
        {},
        {},
        {},
        hiddenIf(condition()),
        hiddenIf(condition()),
        { readonly: condition() },
        pick({ readonly: true }, { disabled: true }),
      );
    const rules = (more) => pick({}, {}, {}, more, pick({}, { validate: { required: true } }));
    const parts = Array.from({ length: pick(2, 3, 4) }, () => {
      const [key, more] = [`f${count++}`, access()];
      const kind = depth < 2 ? pick('field', 'field', 'field', 'field', 'group', 'list') : 'field';
      if (kind === 'group') {
        const inner = scope(names, `${prefix}${key}.`, depth + 1);
        return [
          key,
          group({ path: key, ...more }, ...inner.components),
          () => pick(undefined, inner.data(), inner.data(), pick(null, 'a', [1])),
        ];
      }
      if (kind === 'list') {
        const inner = scope(
          [...names.map((outer) => outer.replace('this.', 'parent.')), 'i[1]'],
          'this.',
          depth + 1,
        );
        names.push(`count(${prefix}${key})`);
        const rows = () =>
          pick(
            undefined,
            pick([], [], null, 'a', ['a', null]),
            [inner.data(), inner.data()],
            [inner.data(), inner.data(), inner.data()],
          );
        return [
          key,
          list({ path: key, allowAddRemove: pick(true, true, false), ...more }, ...inner.components),
          rows,
        ];
      }
      const component = pick(
        field(pick('textfield', 'textarea'), key, {
          defaultValue: pick(undefined, 'a'),
          ...rules({ validate: { maxLength: 3 } }),
        }),
        field('number', key, {
          serializeToString: pick(false, false, true),
          ...rules({ decimalDigits: 0, validate: { max: '=limit' } }),
        }),
        field('checkbox', key, { defaultValue: pick(undefined, true), ...rules({}) }),
        field(pick('radio', 'select', 'checklist', 'taglist'), key, { ...pick(...OPTIONS), ...rules({}) }),
        field(pick('radio', 'checklist'), key, {
          valuesExpression: `=if ${name()} = "a" then ["a"] else ["b", 1]`,
        }),
        field('datetime', key, {
          subtype: pick('date', 'time', 'datetime'),
          timeSerializingFormat: pick('utc_offset', 'utc_normalized'),
          timeInterval: 30,
        }),
        computed(key, `=${pick(name(), `[${name()}, ${name()}]`)}`, {
          computeOn: pick('change', 'change', 'presubmit'),
        }),
      );
      names.push(prefix + key);
      return [key, { ...component, ...more }, () => pick(...VALUES)];
    });
    return {
      components: parts.map(([, component]) => component),
      data: () => ({
        id: pick(undefined, count++),
        ...Object.fromEntries(parts.map(([key, , value]) => [key, value()])),
      }),
    };
  };
  const { components, data } = scope(['limit'], '', 0);
  return { components, variables: { ...data(), limit: pick(1, 3), options: ['a', 'b', 1] } };
});

/** The variables as the pages get them. */
export const withMasks = (variables, names) =>
  JSON.parse(
    JSON.stringify(variables, (name, value) =>
      value !== undefined && names.includes(name) ? '(hidden)' : value,
    ),
  );

export const componentsIn = (components = []) =>
  components.flatMap((each) => [each, ...componentsIn(each.components)]);

/**
 * The names of the existing values that differ afterwards, although the form does not compute them. Null gives way only to an
 * answer: the "no" of a checkbox, or an object or a row with such a "no", a default or a computed field.
 */
export function lostValues({ components, variables }, sent) {
  const byName = new Map(componentsIn(components).map((each) => [each.key ?? each.path, each]));
  const compare = (name, before, after) => {
    const { type, components: inner } = byName.get(name) ?? {};
    const has = (test) => componentsIn(inner).some(test);
    if (before === undefined || type === 'expression' || JSON.stringify(before) === JSON.stringify(after))
      return [];
    const kinds = [before, after].map((value) => Object.prototype.toString.call(value));
    if (inner !== undefined && kinds[0] === kinds[1] && before.length === after.length)
      return Object.keys(before).flatMap((key) =>
        compare(Array.isArray(before) ? name : key, before[key], after[key]),
      );
    const isAnswer =
      (type === 'checkbox' && after === false) ||
      has((each) => each.type === 'checkbox' || each.defaultValue);
    return (before === null && isAnswer) || has((each) => each.type === 'expression') ? [] : [name];
  };
  return Object.keys(sent).flatMap((name) => compare(name, variables[name], sent[name]));
}
