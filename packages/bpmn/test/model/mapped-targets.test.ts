import { describe, expect, it } from 'vitest';
import { leavesOf, mappedTargetsOf, originOf, type MappedRead, type MappedTarget } from '../../src/index.js';
import { outerReadsOf } from '../../src/model/mapped-targets.js';
import { nodeOf, processFile, processOf, serviceTask } from '../files.js';

/** Each line is `target source`. */
function targetsOf(...lines: string[]) {
  const inputs = lines.map((line) => {
    const [target, ...source] = line.split(' ');
    return `<zeebe:input source="${source.join(' ').replaceAll('"', '&quot;')}" target="${target}"/>`;
  });
  const task = serviceTask('t').replace(
    '</extensionElements>',
    `<zeebe:ioMapping>${inputs.join('')}</zeebe:ioMapping></extensionElements>`,
  );
  return mappedTargetsOf(nodeOf(processOf(processFile(task)), 't', 'SERVICE_TASK').inputMappings);
}

const byLeaf = (lines: string[], describeLeaf: (leaf: MappedTarget) => unknown) =>
  Object.fromEntries(leavesOf(targetsOf(...lines)).map((leaf) => [leaf.path.join('.'), describeLeaf(leaf)]));

/** An earlier target is written in angle brackets. */
const format = ({ target, rest }: MappedRead) =>
  [...(target ? [`<${target.path.join('.')}>`] : []), ...rest].join('.');
const reads = (...lines: string[]) => byLeaf(lines, (leaf) => leaf.reads.map(format));

describe('the targets of input mappings', () => {
  it('come in the order of evaluation, each with its own source', () => {
    const sources = byLeaf(['body.a = x + 1', 'url text', 'body.b.c =y'], ({ source }) => source);
    expect(Object.entries(sources)).toEqual([
      ['body.a', 'x + 1'],
      ['body.b.c', 'y'],
      ['url', '"text"'],
    ]);
  });

  it('include the entries of a context in a source, unless they are no fields', () => {
    expect(
      reads('a ={b: x, "c d": {e: y}}', 'twice ={b: x, b: b + 1}', 'f ={g: function(p) p + z, h: g(1)}'),
    ).toEqual({
      'a.b': ['x'],
      'a.c d.e': ['y'],
      twice: ['x'],
      f: ['z'],
    });
  });

  it('compile their sources one by one', () => {
    const [, b] = leavesOf(targetsOf('a.x =1', 'a.y =x + other'));
    expect(b?.compiled()).toMatchObject({ ok: true, expression: { freeNames: ['x', 'other'] } });
  });
});

describe('a target reads', () => {
  it('paths up to the first filter, but no names that its expression binds', () => {
    expect(reads('a =for i in order.items[1].parts return i.price * tax.rate')).toEqual({
      a: ['order.items', 'tax.rate'],
    });
  });

  it('names in a filter, which may be fields of the item', () => {
    expect(targetsOf('a =items[price > item.low]')[0]?.reads).toMatchObject([
      { path: ['items'], isInFilter: false },
      { path: ['price'], isInFilter: true },
    ]);
  });

  it('an earlier target, but the outer variable in place of itself or a later target', () => {
    expect(reads('a =a + b', 'b =a.x', 'c =b')).toEqual({ a: ['a', 'b'], b: ['<a>.x'], c: ['<b>'] });
  });

  it('earlier fields by their names, the innermost first, and not through their own variable', () => {
    expect(
      reads('id =1', 'body.id =id', 'body.to.x =id', 'body.y =body.id', 'z =body.to.x.k', 'w =id'),
    ).toEqual({
      id: [],
      'body.id': ['<id>'],
      'body.to.x': ['<body.id>'],
      'body.y': ['body.id'],
      z: ['<body.to.x>.k'],
      w: ['<id>'],
    });
  });

  it('no target that stands behind the first mapping to its variable', () => {
    expect(reads('body.a =1', 'iban =account.iban', 'body.iban =iban')['body.iban']).toEqual(['iban']);
  });

  it('the earlier targets that it calls, which hide no variable', () => {
    expect(reads('date =1', 'net =function(x) x / rate', 'a =net(date("2027-01-01")) + net')).toMatchObject({
      a: ['net', '<net>'],
    });
  });

  it('with fields, what these read outside it', () => {
    expect(targetsOf('n =1', 'a.b =x', 'a.c =b + n')[1]?.reads.map(format)).toEqual(['x', '<n>']);
  });
});

describe('a target is traced back', () => {
  const lines = [
    'c =order.customer',
    'w.all =c',
    'v =w',
    'iban =v.all.iban',
    'text =upper case(iban) + note',
    'copy =text',
    'first =c.phones[1]',
  ];

  it('to the outer value that it passes unchanged', () => {
    expect(byLeaf(lines, (leaf) => originOf(leaf)?.join('.'))).toEqual({
      c: 'order.customer',
      'w.all': 'order.customer',
      iban: 'order.customer.iban',
    });
  });

  it('through parentheses, but not through the field of a computed value', () => {
    expect(byLeaf(['a =(order)', 'b ={x: y}.x'], (leaf) => originOf(leaf)?.join('.'))).toEqual({
      a: 'order',
    });
  });

  it('to a name that may be a field of an item only if every read of it is in a filter', () => {
    const inFilters = (leaf) =>
      outerReadsOf(leaf).flatMap(({ path, isInFilter }) => (isInFilter ? path : []));
    expect(byLeaf(['a =l[x > 1]', 'b =[x, l[x > 1]]', 'c =[l[x > 1], x]', 'd =[x, a]'], inFilters)).toEqual({
      a: ['x'],
      b: [],
      c: [],
      d: [],
    });
  });

  it('to all outer paths on which it depends', () => {
    expect(byLeaf(lines, (leaf) => outerReadsOf(leaf).map(({ path }) => path.join('.')))).toMatchObject({
      v: ['order.customer'],
      copy: ['order.customer.iban', 'note'],
      first: ['order.customer.phones'],
    });
  });
});
