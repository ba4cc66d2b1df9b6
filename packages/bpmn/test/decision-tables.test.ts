import { compileUnaryTests, fromJson } from '@grevy/feel';
import { parseXml } from '@grevy/xml';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { findMistakes, readModelData } from '../src/data-flow/index.js';

/** Rows are written `input | input => output`, and a column `name:type:allowed values`. Rule n is on line n + 1. */
function mistakesOf(policy: string, head: string, ...rules: string[]) {
  const text = (feel) => `<text><![CDATA[${feel}]]></text>`;
  const row = (line, format) =>
    line
      .split(' => ')
      .flatMap((cells, side) => cells.split(' | ').map((cell) => format(side ? 'output' : 'input', cell)))
      .join('');
  const columns = row(head, (side, column) => {
    const [name, type = 'string', values] = column.split(':');
    const allowed = values ? `<${side}Values>${text(values)}</${side}Values>` : '';
    return side === 'input'
      ? `<input><inputExpression typeRef="${type}">${text(name)}</inputExpression>${allowed}</input>`
      : `<output name="${name}" typeRef="${type}">${allowed}</output>`;
  });
  const body = rules.map(
    (rule) => `\n<rule>${row(rule, (side, cell) => `<${side}Entry>${text(cell)}</${side}Entry>`)}</rule>`,
  );
  const xml = `<definitions><inputData name="home"/><decision id="d"><decisionTable hitPolicy="${policy.replace('+', '" aggregation="')}">${columns}${body.join('')}</decisionTable></decision></definitions>`;
  const source = { file: 'd.dmn', kind: 'dmn', xml: parseXml(new TextEncoder().encode(xml)).document };
  return [...findMistakes(readModelData([source]))].map(
    ({ place, message }) => `${place.xml.line}: ${message}`,
  );
}

describe('a decision table', () => {
  it.each([
    ['UNIQUE; a => r; "x" => 1; gold => 2', /^3: Rule 2, column 'a': gold has no quotes.*"gold"/],
    ['UNIQUE; a => r; "x", on-hold => 1', /"on-hold"/],
    ['UNIQUE; a => r; 1 => "low"; 2 => high', /column 'r': high has no quotes/],
    ['UNIQUE; a:boolean => r; yes => 1', /Write true or false/],
    ['UNIQUE; a | b => r; 1 | 1 => 1; 1 => 2', /^3: Rule 2 has 1 input entry, but the table has 2 inputs/],
    ['UNIQUE; a => r | s; 1 => 1', /1 output entry/],
    ['UNIQUE; a => r; 1 | 2 => 1', /extra cells/],
    [
      'UNIQUE; a | b => r; <= 9 | - => 1; >= 9 | "x" => 2',
      /^3: Rules 1 and 2.*'a' is 9 and 'b' is "x".*UNIQUE/,
    ],
    ['UNIQUE; a => r; < -1 => 1; > -2 => 2', /between -2 and -1/],
    ['UNIQUE; a => r; > limit => 1; - => 2', /overlap/],
    ['UNIQUE; a => r; <= date("2027-01-01") => 1; >= @"2027-01-01" => 2', /is 2027-01-01/],
    ['ANY; a => r; > 1 => 1; > 2 => 2', /ANY needs equal outputs/],
    ['FIRST; a => r; > 1 => 1; > 2 => 2', /Rule 2 can never apply.*rule 1 already/],
    ['FIRST; a => r; < 5 => 1; >= 5 => 2; [1..9] => 3', /rules 1, 2 already/],
    ['COLLECT; a => r; [20..10] => 1', /can never match.*\[20..10\]/],
    ['FIRST; a | a => r; > 5 | < 3 => 1', /'> 5' and '< 3'/],
    ['UNIQUE; a => r; < 100 => 1; > 100 => 2', /exactly 100/],
    ['UNIQUE; a:number => r; "5" => 1', /"5" is a string.*never match/],
    ['UNIQUE; a => r; 1 => true; 2 => "false"', /"false" is a string/],
    ['UNIQUE; a:string:"x","y" => r; "z" => 1', /"z" is not among/],
    ['UNIQUE; a => r; 10-20 => 1', /\[10..20\]/],
    ['UNIQUE; a => r; > 1,000 => 1', /separates two tests/],
    ['UNIQUE; a => r; > 1, < 9 => 1', /every number/],
    ['UNIQUE; a => r; "x" or "y" => 1', /with commas/],
    ['UNIQUE; a => r; < 2027-10-11 => 1', /date\("2027-10-11"\)/],
    ['UNIQUE; a => r; < date("1.2.2027") => 1', /ISO 8601/],
    ['UNIQUE; "a" => r; "x" => 1', /is in quotes/],
    ['UNIQUE; a => r | r; 1 => 1 | 2', /Two outputs/],
    ['PRIORITY; a => r; 1 => 1', /outputValues/],
    ['FIRST+SUM; a => r; 1 => 1', /is ignored/],
    ['COLLECT+SUM; a => r; 1 => "1"', /needs numbers/],
  ])('has one mistake: %s', (table, message) => {
    expect(mistakesOf(...table.split('; '))).toEqual([expect.stringMatching(message)]);
  });

  it.each([
    'UNIQUE; a => r; "x" => "y"; home => a; billingCountry => null',
    'UNIQUE; a:number => r:number; < limit => fee; >= limit => 0',
    'UNIQUE; a:integer => r; < 18 => 1; > 17 => 2',
    'UNIQUE; a => r; < date("2027-01-02") => 1; > date("2027-01-01") => 2',
    'UNIQUE; a => r; 9007199254740992 => 1; 9007199254740993 => "none"',
    'UNIQUE; a | a => r; < 5 | - => 1; - | >= 5 => 2',
    'UNIQUE; a | a >= 18 => r; < 18 | - => 1; - | true => 2',
    'UNIQUE; a:string:"x","y" => r; not("x") => 1; not("y") => 2',
    'UNIQUE; a => r; 100,200 => 1; null => 2',
    'ANY; a => r; > 1 => 1; > 2 => 1.0',
    'FIRST; a => r; true => 1; false => 2; - => 3',
    'FIRST; a => r; > limit => 1; > 5 => 2',
    'COLLECT; a => r; - => 1; - => 1',
  ])('has no mistake: %s', (table) => {
    expect(mistakesOf(...table.split('; '))).toEqual([]);
  });

  it.each(['UNIQUE', 'FIRST'])(
    'of 5,000 shuffled rules is compared within the budget under %s',
    { tags: 'long' },
    (policy) => {
      const rules = Array.from({ length: 5000 }, (_, index) => (index * 2003) % 5000).map(
        (n) => `- | "c${n % 50}" | [${n}..${n + 50}) => ${n}`,
      );
      expect(mistakesOf(policy, 'a | b | c => r', ...rules, rules[7])).toEqual([
        expect.stringMatching(/^5002: Rule.* 8 /),
      ]);
    },
  );

  it.each(['< ', '> -'])(
    'of 5,000 thresholds "%sn" is compared within the budget',
    { tags: 'long' },
    (test) => {
      const rules = Array.from({ length: 5000 }, (_, n) => `${test}${n} => 1`);
      expect(mistakesOf('FIRST', 'a => r', ...rules, '- => 2')).toEqual([]);
    },
  );

  propertyTest(
    'has exactly the overlapping and the covered rules that evaluating its cells shows',
    { quick: 30, full: 300 },
    async (numRuns) => {
      const values = ['null', '"x"', '0', '1', '1.5', '2', '2.5', '3', '4'].map((json) => fromJson(json));
      const cells = '-;null;not(null);1;1, 3;< 2;<= 2;> 1;>= 3;[1..2);(1..3];not(2);not(< 2)'.split(';');
      const matched = new Map(
        cells.map((cell) => {
          const { expression } = compileUnaryTests(cell);
          return [
            cell,
            [...values.keys()].filter(
              (at) => expression.evaluate(() => undefined, {}, values[at]).value === true,
            ),
          ];
        }),
      );
      const cell = fc.constantFrom(...cells);
      await fc.assert(
        fc.property(fc.array(fc.tuple(cell, cell), { maxLength: 7 }), (rules) => {
          const inputs = rules.map(([a, b]) =>
            matched.get(a).flatMap((x) => matched.get(b).map((y) => `${x} ${y}`)),
          );
          for (const [policy, quantifier] of [
            ['UNIQUE', 'some'],
            ['FIRST', 'every'],
          ]) {
            const lines = mistakesOf(
              policy,
              'a | b => r',
              ...rules.map((rule) => `${rule.join(' | ')} => 1`),
            ).map((each) => parseInt(each));
            expect(rules.map((_, at) => lines.includes(at + 2))).toEqual(
              inputs.map((own, at) => own[quantifier]((input) => inputs.slice(0, at).flat().includes(input))),
            );
          }
        }),
        { numRuns },
      );
    },
  );
});
