// Random expressions over the values that the fields of a form hold, filled in or empty.
import * as fc from 'fast-check';
import type { Case } from './compare.js';

const oneOf = (...values: unknown[]) => fc.constantFrom(...values);
const number = oneOf(null, 0, 1, 2, 3, -4, 2.5, 19.75, 100);
const text = oneOf('', 'a', 'b', 'Ana Berg', ' Müller ', '7', '12.5', 'ok 👍', null);
const day = oneOf(null, '2020-02-29', '2027-03-31', '2027-04-01', '2027-12-24');
const moment = oneOf(
  null,
  '2027-04-01T09:00Z',
  '2027-04-01T17:30Z',
  '2027-04-01T11:00+02:00',
  '2027-03-28T08:15',
  '2027-04-02T06:00:00.000+0000',
);
const clock = oneOf(null, '09:00', '17:30', '08:15Z', '12:45+02:00');
const row = fc.record(
  { price: number, name: text, paid: fc.boolean(), 'unit count': number },
  { noNullPrototype: true },
);

const FIELDS = fc.record(
  {
    amount: number,
    limit: number,
    name: text,
    note: text,
    trip: day,
    back: day,
    first: moment,
    last: moment,
    opens: clock,
    closes: clock,
    heavy: fc.boolean(),
    choice: oneOf(null, 'a', 'b', '7'),
    tags: fc.subarray(['a', 'b', 'c']),
    rows: fc.array(row, { maxLength: 3 }),
  },
  { noNullPrototype: true },
);

/** For each type: its plain values, and the expressions that give it. `#type` stands for an operand. */
const GRAMMAR: Readonly<Record<string, readonly [string, string]>> = {
  number: [
    'amount; limit; 1; 2; 0.5; 100; rows[1].price; rows[-1].unit count',
    `#number + #number; #number - #number; #number * #number; #number / 4; amount / limit; #number ^ 2; -#number
     sum(#numbers); min(#numbers); max(#number, #number); mean(#numbers); product(#numbers); count(#texts); count(choice)
     decimal(#number, 1); floor(#number); ceiling(#number); round half up(#number, 0); abs(#number); modulo(#number, 2)
     number(#text); string length(#text); #span / duration("PT1H"); #span / duration("P1D"); #span / duration("P1Y")
     #point.year; #point.weekday; #time.hour; week of year(#point); years and months duration(date(trip), today()).years
     1 + if #boolean then #number else #number; if amount then amount else 0; #numbers[1]`,
  ],
  text: [
    'name; note; choice; "a"; ""; "\\u20ac"; trip; rows[1].name',
    `#text + #text; #text + #number; "Parcel: " + if #boolean then #text else #text; string(amount * 2); string(amount / 3)
     string(#boolean); string(#texts); string(rows); string(date(trip)); string(date and time(first)); string(time(opens))
     upper case(#text); lower case(tags); substring(#text, 2); substring(#text, 1, 4); substring before(#text, " ")
     replace(#text, "\\s+", "-"); string join(#texts, ", "); day of week(#point); month of year(#point); #texts[1]`,
  ],
  boolean: [
    'heavy; true; false; missing; rows[1].paid',
    `#number #is #number; #text #is #text; #text #is #number; #point #is #point; #time #is #time; #span #is #span
     trip #is today(); #span #is duration("P1M"); #boolean = #boolean; #text = null; #number != null; tags = #text; tags != []
     #boolean and #boolean; #boolean or #boolean; not(#boolean); not(#boolean) or #boolean; #number > 1 = heavy
     #number between -4 and limit; date(trip) between date("2020-01-01") and date(back); #number in [-4..limit]
     #number in (< 1, 100); #text in #texts; #text in ("a", "7"); list contains(#texts, #text); list contains(choice, "a")
     contains(#text, #text); starts with(#text, #text); matches(#text, "^\\d+$"); all(rows.paid); any(rows.paid)
     heavy or some row in rows satisfies row.price > #number; every row in rows satisfies row.price > #number`,
  ],
  is: ['=; !=; <; <=; >; >=', ''],
  point: [
    'date(trip); date(back); date(first); date and time(first); date and time(last); date and time(trip); now(); today()',
    '#point + #span; #point - #span; #point + duration("P1M"); date and time(date(trip), #time)',
  ],
  time: ['time(opens); time(closes); time("12:00:00")', '#time + #span; time(date and time(first))'],
  span: [
    'duration("P3D"); duration("PT90M"); duration("P2W"); duration("PT" + string(amount) + "H")',
    '#point - #point; #time - #time; #span + #span; #span - #span',
  ],
  numbers: [
    'rows.price; [amount, limit]; [3, 1, 2]',
    `for row in rows return row.price * #number; rows[price > #number].price; rows[paid = true].price; #numbers[item > 1]
     for i in [1..3], j in 1..i return j; append(#numbers, #number); distinct values(#numbers)
     sort(#numbers[item != null], function(a, b) a < b)`,
  ],
  texts: [
    'tags; rows.name; ["a", "7"]',
    `split(#text, " "); for tag in tags return tag + #text; concatenate(tags, #texts); reverse(#texts); sublist(#texts, 2)
     rows[name != ""].name; get entries({e: 1, d: 2, c: 3, b: 4, a: 5}).key`,
  ],
};

/** Each case comes with those of its operands before it, so that a difference is found in the smallest expression. */
export async function fieldCases(seed: number, numRuns: number): Promise<readonly (readonly Case[])[]> {
  return (
    await fc.sample(fc.noBias(fc.tuple(FIELDS, fc.iterator(fc.nat(), { minLength: Infinity }))), {
      seed,
      numRuns,
    })
  ).map(([variables, random]) => {
    const pick = (choices: readonly string[]): string =>
      choices[Number(random.next().value) % choices.length] ?? '';
    const cases: Case[] = [];
    const expand = (type: string, depth: number): string => {
      const [plain = '', composed = ''] = GRAMMAR[type] ?? [];
      if (composed === '') return pick(plain.split('; '));
      const choices = depth === 0 ? composed : depth < 3 ? pick([plain, composed]) : plain;
      const text = pick(choices.split(/; |\n +/)).replace(/#(\w+)/g, (_, operand: string) =>
        expand(operand, depth + 1),
      );
      if (choices === plain) return text;
      cases.push({ text, variables, isCondition: false });
      if (type === 'boolean') cases.push({ text, variables, isCondition: true });
      return `(${text})`;
    };
    expand(
      pick([
        'boolean',
        'boolean',
        'boolean',
        'number',
        ...Object.keys(GRAMMAR).filter((type) => type !== 'is'),
      ]),
      0,
    );
    return cases;
  });
}
