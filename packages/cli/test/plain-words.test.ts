// What the engine answers has the words of the reference, which clients compare; people read it without those of Java.
import { readBpmn } from '@grevy/bpmn';
import { readDmn } from '@grevy/dmn';
import { incidentInPlainWords, inPlainWords } from '@grevy/api/plain-words';
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';

const BPMN = 'http://www.omg.org/spec/BPMN/20100524/MODEL';
const JARGON =
  /\b(?:cvc|s4s)-|URI=|Exception|Impl@|\[children\]|IDREF|NCName|QName|facet|ZonedTime|Const[A-Z]|: null$|"http:[^"]*":|WC\[/;

/** The refusal of a model whose process has this content. */
function refusal(content: string): string {
  const xml =
    `<definitions xmlns="${BPMN}" targetNamespace="t">\n` +
    `<process id="p" isExecutable="true">\n${content}\n</process></definitions>`;
  const read = readBpmn(
    { name: 'a.bpmn', bytes: Buffer.from(xml) },
    { runtime: { nowMs: 0, zone: 'UTC', random: () => 0 } },
  );
  return read.ok ? 'accepted' : read.block;
}

describe('the refusal of a model', () => {
  it.each([
    ['<sequenceFlow id="f" sourceRef="a" targetRef="a"/>', "refers to 'a', but nothing has this id"],
    ['<startEvent id="a"/><endEvent id="a"/>', "line 3: Several elements have the id 'a'."],
    ['<task id="my task"/>', "line 3: 'my task' is no id: an id has letters"],
    ['<startEvent/>', 'Element id must be present and not empty.'],
    ['<task id="a">text</task>', "line 3: Element 'task' cannot have text, only elements."],
    ['<task id="a"><outgoing/></task>', "line 3: '' is no reference to another element"],
    ['<task id="a"><foo/></task>', "starting with element 'foo'. Expected is one of: documentation, ext"],
    ['<startEvent id="a" isInterrupting="perhaps"/>', "'perhaps' is not a valid value for 'boolean'"],
  ])('%s', (content, words) => {
    const plain = inPlainWords(refusal(content));
    expect(plain).toContain(words);
    expect(plain).not.toMatch(JARGON);
  });

  it.each([
    ['', 'line 1: document must contain a root element.'],
    ['\n<?xml version="1.0"?><a/>', 'line 2: an XML declaration must be at the start of the document.'],
    ['<!DOCTYPE a><a/>', 'line 1: A DOCTYPE is not allowed.'],
    [
      `<definitions xmlns="${BPMN}" targetNamespace="t"><process id="p"/></definitions>`,
      '- Element: definitions\n    - ERROR: No process is executable (isExecutable="true"',
    ],
    ['<html/>', "line 1: A BPMN file does not begin with an element 'html'."],
    ['<\xe4/>', 'line 1: The file cannot be read: it is not saved as UTF-8'],
  ])('of a file with %j', (text, words) => {
    const resource = { name: 'a.bpmn', bytes: Buffer.from(text, 'latin1') };
    const read = readBpmn(resource, { runtime: { nowMs: 0, zone: 'UTC', random: () => 0 } });
    expect(inPlainWords(read.ok ? '' : read.block)).toContain(`'a.bpmn': ${words}`);
  });
});

describe('no word of Java is left', () => {
  const factsOfFeel = new URL('../../feel/test/facts/', import.meta.url);
  it.each(readdirSync(factsOfFeel).filter((name) => name.endsWith('.jsonl')))('in %s', (name) => {
    const texts = readFileSync(new URL(name, factsOfFeel), 'utf8')
      .split('\n')
      .filter((line) => line !== '')
      .flatMap((line) => {
        const fact = JSON.parse(line) as {
          readonly failure?: string;
          readonly warnings?: readonly { readonly message: string }[];
        };
        return [...(fact.warnings ?? []).map(({ message }) => message), fact.failure ?? ''];
      });
    expect(texts.map(inPlainWords).filter((text) => JARGON.test(text))).toEqual([]);
  });

  it('in what is said of decision files', { tags: 'long' }, () => {
    const folder = fileURLToPath(new URL('../../dmn/test/facts/', import.meta.url));
    const failures = readdirSync(folder)
      .filter((name) => name.endsWith('.dmn'))
      .map((name) => readDmn(readFileSync(`${folder}/${name}`)))
      .flatMap((read) => (read.ok ? [] : [read.failure, read.detail ?? '']));
    expect(failures.length).toBeGreaterThan(10);
    expect(failures.map(inPlainWords).filter((text) => JARGON.test(text))).toEqual([]);
  });
});

it.each([
  [
    "a.bpmn cannot be read: ENOENT: no such file or directory, open 'a.bpmn'",
    "a.bpmn cannot be read: no such file or directory 'a.bpmn'",
  ],
  [
    'a cannot be read: EISDIR: illegal operation on a directory, read',
    'a cannot be read: illegal operation on a directory',
  ],
  ["'order.txt': unknown resource type", "'order.txt': its name must end with .bpmn, .dmn, .form or .rpa"],
  [
    "Expected result of the expression 'not(ok)' to be 'BOOLEAN', but was 'NULL'. " +
      "The evaluation reported the following warnings:\n[NO_VARIABLE_FOUND] No variable found with name 'ok'",
    "'not(ok)' has to be true or false, but is null. No variable found with name 'ok'",
  ],
])('says %s for people', (text, plain) => {
  expect(inPlainWords(text)).toBe(plain);
});

describe('text of users', () => {
  it.each(["no variable 'a.B' in {x: 1}", 'com.shop.CardError: declined', 'one of {"a": null}'])(
    'stays as it is: %s',
    (text) => {
      expect(inPlainWords(text)).toBe(text);
    },
  );

  const DEPLOYMENT = 'Expected to deploy new resources, but encountered the following errors:';
  it.each([
    `${DEPLOYMENT}\n'a.bpmn': - Element: b\n    - ERROR: Boundary events must be one of: timer, message, error, signal, escalation`,
    `${DEPLOYMENT}\n'a.bpmn': - Element: cvc-check\n    - ERROR: failed to parse expression 'unknown resource type': Expected`,
    "Expected to find process definition with process ID 'Premature end of file', but none found",
    "Assertion failure on evaluate the expression 'assert(a, b, c)': ENOENT: no such file or directory, open 'x'",
    "Assertion failure on evaluate the expression 'assert(a, b, c)': java.lang.IllegalStateException: no card",
    "failed to parse expression 'a +\n'x': null\n': Expected an expression",
    `Can't subtract '1' from '"ZonedTime(08:30,+01:00,None)"'`,
    "No variable found with name 'src-main: ERROR: one, two'",
  ])('stays as it is within a message of the engine: %j', (text) => {
    expect(inPlainWords(text)).toBe(text);
    expect(inPlainWords(`Command 'CREATE' rejected with code 'INVALID_ARGUMENT': ${text}`)).toBe(text);
    expect(incidentInPlainWords('EXTRACT_VALUE_ERROR', text)).toBe(text);
  });

  it('stays as it is within a message that is reworded', () => {
    const expression = '"Premature end of file, java.lang.Error: ERROR: a, b"';
    const message = `Expected result of the expression '${expression}' to be 'BOOLEAN', but was 'STRING'.`;
    expect(inPlainWords(message)).toBe(`'${expression}' has to be true or false, but is a string.`);
  });

  it('is what a worker has said of its failure', () => {
    const message = 'java.lang.IllegalStateException: no card\n\tat shop.Card.charge(Card.java:12)';
    expect(incidentInPlainWords('JOB_NO_RETRIES', message)).toBe(message);
    expect(
      incidentInPlainWords('EXTRACT_VALUE_ERROR', 'java.lang.ArithmeticException: Division by zero'),
    ).toBe('Division by zero');
  });
});
