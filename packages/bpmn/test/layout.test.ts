// Diagrams are completed after the edits that people and coding assistants make to the text of a model.
import assert from 'node:assert';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { descendantsOf, parseXml, validate } from '@grevy/xml';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { completeDiagram } from '../src/layout/complete-diagram.js';
import { boxAt, centreOf, contains, endOf, overlaps, padded, segmentsOf } from '../src/layout/geometry.js';
import { bpmnSchema } from '../src/schema/bpmn-schema.js';

const DIAGRAMS = /\s*<bpmndi:BPMNDiagram[^]*<\/bpmndi:BPMNDiagram>/;
const ORDER = `process p
  start: startEvent
  a: task
  late: boundaryEvent attachedTo=a timeDuration=PT1H
  fork: exclusiveGateway
  b: task
  sub: subProcess {
    subStart: startEvent
    inner: task
    s1: subStart -> inner
  }
  end: endEvent
  remind: task
  f1: start -> a
  f2: a -> fork
  f3: fork -> sub
  f4: fork -> b
  f5: sub -> end
  f6: b -> a
  f7: late -> remind
`;

/** @param lanes the members of each lane; with them, the process gets a pool above that of a customer */
function xmlOf(model: string, lanes?: Record<string, string>): string {
  const xml = modelToXml(model).replaceAll('bpmn:', '').replace('xmlns:bpmn=', 'xmlns=');
  if (lanes === undefined) return xml;
  const laneSet = Object.entries(lanes).map(
    ([id, members]) =>
      `<lane id="${id}" name="${id}">${members.replace(/\w+/g, '<flowNodeRef>$&</flowNodeRef>')}</lane>`,
  );
  return xml.replace(
    /<process id="(\w+)"[^>]*>/,
    `<collaboration id="c"><participant id="pool" processRef="$1"/><participant id="customer"/>
    <messageFlow id="m" sourceRef="customer" targetRef="start"/></collaboration>$&<laneSet>${laneSet.join('')}</laneSet>`,
  );
}

const withDiagramOf = (drawn: string, xml: string) =>
  xml.replace(/\s*<\/definitions>/, `${DIAGRAMS.exec(drawn)[0]}$&`);

/** Checks what has to be true of every result. */
function layOut(xml: string) {
  const { bytes = Buffer.from(xml), changes } = completeDiagram(Buffer.from(xml));
  const text = Buffer.from(bytes).toString();
  assert.equal(text.replace(DIAGRAMS, ''), xml.replace(DIAGRAMS, ''));
  assert.deepEqual(completeDiagram(bytes).changes, { added: [], adjusted: [], removed: [] });
  const { document } = parseXml(bytes);
  assert.deepEqual(validate(document, bpmnSchema()), undefined);
  const all = [...descendantsOf(document.root)];
  const named = (pattern: RegExp) => all.filter(({ localName }) => pattern.test(localName));
  const numbers = ({ attributes }) =>
    Object.fromEntries(attributes.map(({ name, value }) => [name, Number(value)]));
  const drawn = new Map(named(/^BPMN(Shape|Edge)$/).map((each) => [each.attribute('bpmnElement'), each]));
  const box = (id: string) => numbers(drawn.get(id).children[0]);
  const idOf = (element) => element.attribute('id');
  assert.deepEqual(
    [...drawn.keys()].sort(),
    named(/(task|Event|Gateway|subProcess|Flow|^lane|participant|Annotation|association)$/)
      .map(idOf)
      .sort(),
  );
  const nodes = named(/(task|Event|Gateway|subProcess|participant|^lane|Annotation)$/);
  for (const node of nodes) {
    const [id, host] = [idOf(node), node.attribute('attachedToRef')];
    const container = node.parent.localName === 'subProcess' ? idOf(node.parent) : 'pool';
    if (node.localName !== 'participant' && drawn.get(container)?.parent === drawn.get(id).parent)
      assert(contains(box(container), box(id)), `${id} is in ${container}`);
    for (const other of nodes.filter((each) => each.parent === node.parent && each !== node)) {
      const isAttached = host === idOf(other) || other.attribute('attachedToRef') === id;
      assert.equal(overlaps(box(id), box(idOf(other))), isAttached, `${id} and ${idOf(other)}`);
    }
  }
  for (const member of named(/flowNodeRef/))
    assert(contains(box(idOf(member.parent)), box(member.text())), `${member.text()} is in its lane`);
  for (const flow of named(/Flow$/)) {
    const points = drawn
      .get(idOf(flow))
      .children.filter(({ localName }) => localName === 'waypoint')
      .map(numbers);
    for (const [end, point] of [
      ['sourceRef', points[0]],
      ['targetRef', points.at(-1)],
    ]) {
      const shape = box(flow.attribute(end));
      assert(
        contains(shape, boxAt(point)) && !contains(padded(shape, -1), boxAt(point)),
        `${idOf(flow)} docks`,
      );
    }
    for (const node of named(/(task|Event|Gateway)$/).filter(({ parent }) => parent === flow.parent))
      assert(
        !segmentsOf(points).some((segment) => overlaps(segment, box(idOf(node)))),
        `${idOf(flow)} avoids ${idOf(node)}`,
      );
  }
  for (const label of named(/^BPMNLabel$/)) {
    const id = label.parent.attribute('bpmnElement');
    const isAround = (node) =>
      idOf(node) !== id && [...descendantsOf(node)].some((each) => idOf(each) === id);
    for (const node of named(/(task|Event|Gateway|subProcess)$/))
      assert(
        !overlaps(numbers(label.children[0]), box(idOf(node))) || isAround(node),
        `the label of ${id} avoids ${idOf(node)}`,
      );
  }
  return { text, changes, box };
}

const LANES = { sales: 'start a fork end', store: 'remind' };

describe.each([
  ['a process', undefined],
  ['a pool with lanes', LANES],
])('%s', (_, lanes) => {
  const edited = (model: string) =>
    layOut(withDiagramOf(layOut(xmlOf(ORDER, lanes)).text, xmlOf(model, lanes)));

  it.each([
    ['a branch', `${ORDER} x: task\n y: task\n n1: fork -> x\n n2: x -> y\n n3: y -> end`, []],
    ['a rewired flow', ORDER.replace('b -> a', 'b -> end'), ['f6']],
    ['a flow to the same task', `${ORDER} n: b -> b`, []],
    ['a boundary event', `${ORDER} x: boundaryEvent attachedTo=a signal=s\n y: endEvent\n n: x -> y`, []],
    ['a boundary event on another task', ORDER.replace('attachedTo=a', 'attachedTo=b'), ['late', 'f7']],
    [
      'a new sub-process',
      `${ORDER} x: subProcess {\n y: startEvent\n z: task\n n1: y -> z\n }\n n2: b -> x`,
      [],
    ],
    [
      'a sub-process that has to grow',
      ORDER.replace('s1:', 'x: task\n y: task\n n1: inner -> x\n n2: inner -> y\n s1:'),
      expect.not.arrayContaining(['start', 'a', 'fork', 'inner']),
    ],
    [
      'a task that moved into a sub-process',
      ORDER.replace(/.*\bb\b.*\n/g, '').replace('s1:', 'b: task\n n: inner -> b\n s1:'),
      expect.arrayContaining(['b', 'sub']),
    ],
    [
      'a task that left a sub-process',
      `${ORDER.replace(/.*inner.*\n/g, '')} inner: task\n n: b -> inner`,
      ['inner'],
    ],
    ['a renamed sub-process', ORDER.replace(/\bsub\b/g, 'x'), ['f3', 'f5']],
    ['a renamed process', ORDER.replace('process p', 'process q'), ['q']],
    ['a deleted task', ORDER.replace(/.*\bb\b.*\n/g, ''), []],
  ])('is completed after %s', (_, model, adjusted) => {
    const { changes } = edited(model);

    expect(changes.adjusted).toEqual(lanes ? expect.not.arrayContaining(['start', 'a', 'fork']) : adjusted);
  });

  it.each([
    ['start', 'a'],
    ['a', 'fork'],
    ['fork', 'sub'],
    ['fork', 'b'],
    ['subStart', 'inner'],
    ['late', 'remind'],
  ])('makes room for a task between %s and %s in its row', (source, target) => {
    const { box, changes } = edited(
      ORDER.replace(`${source} -> ${target}`, `${source} -> x\n x: task\n n: x -> ${target}`),
    );

    expect(centreOf(box('x')).y).toBe(centreOf(box(target)).y);
    expect(box('x').x).toBeGreaterThan(endOf(box(source), 'x'));
    expect(box(target).x).toBeGreaterThan(endOf(box('x'), 'x'));
    expect(changes.adjusted).not.toContain(source);
  });

  it('has no label over a shape after any insertions', { tags: 'long' }, async () => {
    const names = fc.array(
      fc.constantFrom(
        'ok',
        'Is it paid?',
        'The customer has not answered within two weeks',
        '支払いは完了しましたか',
      ),
      { minLength: 1 },
    );
    const elements = fc.constantFrom(
      '@: task',
      '@: intermediateThrowEvent',
      '@: exclusiveGateway\n @e: endEvent\n @f: @ -> @e',
      '@: task\n @b: boundaryEvent attachedTo=@ signal=s',
      '@: subProcess {\n @s: startEvent\n }',
    );
    await fc.assert(
      fc.property(names, fc.array(fc.tuple(fc.nat(), elements), { maxLength: 3 }), (texts, insertions) => {
        const named = (model: string) =>
          xmlOf(model, lanes).replace(
            /(?:Event|Gateway|Flow) id="(\w+)"/g,
            (start, id) => `${start} name="${texts[parseInt(id, 36) % texts.length]}"`,
          );
        let model = ORDER;
        let { text } = layOut(named(model));
        for (const [index, [choice, element]] of insertions.entries()) {
          const flows = [...model.matchAll(/(\w+: \w+) -> (\w+)/g)];
          const [flow, start, target] = flows[choice % flows.length];
          model = model.replace(
            flow,
            `${start} -> @\n ${element}\n @n: @ -> ${target}`.replaceAll('@', `x${index}`),
          );
          ({ text } = layOut(withDiagramOf(text, named(model))));
        }
      }),
      { numRuns: 25 },
    );
  });

  it('gets any one shape or edge back', { tags: 'long' }, () => {
    const { text } = layOut(xmlOf(ORDER, lanes));
    for (const [stored, , id] of text.matchAll(
      /<bpmndi:BPMN(Shape|Edge) [^>]*bpmnElement="(\w+)"[^]*?<\/bpmndi:BPMN\1>/g,
    ))
      expect(layOut(text.replace(stored, '')).changes.added).toEqual([id]);
  });
});

it('draws a sequence from left to right in one row', () => {
  const { box } = layOut(xmlOf(ORDER));
  const row = ['start', 'a', 'fork', 'sub', 'end'].map(box);

  expect(new Set(row.map(({ y, height }) => y + height / 2)).size).toBe(1);
  expect(row.toSorted((a, b) => a.x - b.x)).toEqual(row);
});

it('draws a pool around a drawn process, adds lanes to it, and takes the pool away', () => {
  const pooled = layOut(withDiagramOf(layOut(xmlOf(ORDER)).text, xmlOf(ORDER, {})));
  expect(pooled.changes).toEqual({ added: ['pool', 'customer', 'm'], adjusted: ['c'], removed: [] });

  const laned = layOut(withDiagramOf(pooled.text, xmlOf(ORDER, LANES)));
  expect(laned.box('a')).toEqual(pooled.box('a'));

  expect(layOut(withDiagramOf(laned.text, xmlOf(ORDER))).changes).toMatchObject({
    added: [],
    adjusted: ['p'],
  });
});

it('gives a task that has become a sub-process a diagram of its own, and removes it with the sub-process', () => {
  const model = ORDER.replace('b: task', 'b: subProcess {\n x: startEvent\n }');
  const { text } = layOut(withDiagramOf(layOut(xmlOf(ORDER)).text, xmlOf(model)));
  expect(text).toMatch(/BPMNPlane id="b_plane" bpmnElement="b">\s*<bpmndi:BPMNShape id="x_di"/);

  expect(layOut(withDiagramOf(text, xmlOf(ORDER.replace(/.*\bb\b.*\n/g, '')))).text).not.toContain('b_plane');
  expect(layOut(withDiagramOf(text, xmlOf(ORDER))).text).not.toContain('b_plane');
});

it('draws annotations', () => {
  const note =
    '<textAnnotation id="note"><text>Why</text></textAnnotation><association id="n" sourceRef="note" targetRef="b"/>';

  expect(layOut(layOut(xmlOf(ORDER)).text.replace('</process>', `${note}$&`)).changes.added).toEqual([
    'note',
    'n',
  ]);
});

describe('the rest of the file', () => {
  const file = (encoding: string, plane: string) =>
    `<?xml version='1.0' encoding='${encoding}'?>
<!-- <task id="old"/> à -->
<b:definitions xmlns:b='http://www.omg.org/spec/BPMN/20100524/MODEL' xmlns:dc='urn:other'>
\t<b:process id='p' name='a > b'><b:documentation><![CDATA[</b:process>]]></b:documentation><b:task id='prüfen'/></b:process>
\t<BPMNDiagram xmlns='http://www.omg.org/spec/BPMN/20100524/DI'>
\t\t<BPMNPlane bpmnElement='p'${plane}
\t</BPMNDiagram>
</b:definitions>`.replaceAll('\n', '\r\n');
  const shape = (id: string) => `>
\t\t\t<BPMNShape id="${id}_di" bpmnElement="${id}" xmlns:dc_="http://www.omg.org/spec/DD/20100524/DC">
\t\t\t\t<dc_:Bounds x="160" y="80" width="100" height="80" />
\t\t\t</BPMNShape>
\t\t</BPMNPlane>`;

  it.each([
    ['UTF-8', 'prüfen', (text: string) => Buffer.from(`\uFEFF${text}`)],
    ['ISO-8859-1', 'pr&#252;fen', (text: string) => Buffer.from(text, 'latin1')],
    ['UTF-16', 'pr&#252;fen', (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
    ['UTF-16BE', 'pr&#252;fen', (text: string) => Buffer.from(text, 'utf16le').swap16()],
  ])('stays byte for byte in %s', (encoding, id, encode) => {
    const { bytes } = completeDiagram(encode(file(encoding, '/>')));

    expect(Buffer.from(bytes).toString('latin1')).toBe(encode(file(encoding, shape(id))).toString('latin1'));
  });

  it('keeps the attributes of a rewired edge, but not its old ends', () => {
    const { text } = layOut(xmlOf(ORDER));
    const marked = text.replace(
      'id="f6_di"',
      `xmlns:c="urn:c" c:stroke='red' targetElement="a_di" id="mine"`,
    );

    expect(layOut(withDiagramOf(marked, xmlOf(ORDER.replace('b -> a', 'b -> end')))).text).toContain(
      `c:stroke='red'  id="mine"`,
    );
  });
});

it.each([
  ['<definitions', /^Line 1: /],
  ['<html/>', /not a BPMN 2.0 model/],
  [
    xmlOf(ORDER).replace(
      '</process>',
      `${Array.from({ length: 10_000 }, (_, i) => `<task id="t${i}"/>`).join('')}$&`,
    ),
    /more than 10000 elements/,
  ],
])('says why file %# cannot be laid out', (xml, message) => {
  expect(completeDiagram(Buffer.from(xml))).toEqual({ ok: false, message: expect.stringMatching(message) });
});

it('can be cancelled before each shape and edge', () => {
  const bytes = Buffer.from(xmlOf(ORDER));
  let checks = 0;

  const { changes } = completeDiagram(bytes, () => checks++);

  expect(checks).toBeGreaterThanOrEqual(changes.added.length);
  expect(() => completeDiagram(bytes, () => assert.fail('late'))).toThrow('late');
});
