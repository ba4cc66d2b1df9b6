// The law of overlapping conditions: each example is real, silence means that no values overlap, and a suggestion changes only overlaps.
// @module-tag long
import assert from 'node:assert';
import { compile, fromJson } from '@grevy/feel';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import * as fc from 'fast-check';
import { it } from 'vitest';
import { findingsOf, gatewayModel, readOverlap } from './support/checked-models.js';

const RUNS = Number(process.env.GREVY_RANDOM_RUNS ?? 60);
const RUNTIME = { nowMs: 0, zone: 'UTC', random: () => 0 };

const number = fc.constantFrom(1, 2, 4);
const string = fc.constantFrom('"a"', '"c"');
const operator = fc.constantFrom('<', '<=', '=', '!=', '>=', '>');
const template = (texts, ...parts) => fc.tuple(...parts).map((values) => String.raw(texts, ...values));
const comparison = fc.oneof(
  template`n ${operator} ${number}`,
  template`${number} ${operator} n`,
  template`n between ${number} and ${number}`,
  template`n in ${fc.constantFrom('[', '(')}${number}..${number}${fc.constantFrom(']', ')')}`,
  template`n in (${number}, > ${number})`,
  template`o.s ${operator} ${string}`,
  template`o.s in [${string}, ${string}]`,
  template`${fc.constantFrom('n', 'o', 'o.s', 'b')} ${fc.constantFrom('=', '!=')} null`,
  fc.constantFrom('b', 'b = false', 'b != true', 'true'),
);
const { condition } = fc.letrec((tie) => ({
  condition: fc.oneof(
    { maxDepth: 2 },
    { arbitrary: comparison, weight: 3 },
    template`not(${tie('condition')})`,
    // Without the parentheses, the list of an `in` would be the left operand.
    template`(${tie('condition')}) ${fc.constantFrom('and', 'or')} (${tie('condition')})`,
  ),
}));
const gateway = fc.array(fc.record({ condition, target: fc.nat(5) }), { minLength: 2, maxLength: 4 });

/** A value of each class that the conditions can tell apart, also of the wrong types. */
const ALL_VALUES = [0, 1, 1.5, 2, 3, 4, 5, null, 'x'].flatMap((n) =>
  [null, ...['', 'a', 'b', 'c', 'd', null, 7].map((s) => ({ s }))].flatMap((o) =>
    [true, false, null, 'x'].map((b) => ({ n, o, b })),
  ),
);

function resultsOf(conditions, allValues) {
  const expressions = conditions.map((text) => compile(text).expression);
  return allValues.map((values) =>
    expressions.map(
      (each) => each.evaluate((name) => fromJson(JSON.stringify(values[name] ?? null)), RUNTIME).value,
    ),
  );
}

/** The index of the flow, -1 for the default flow, and undefined for an incident. The examples hold this rule against the engine. */
function choiceOf(results) {
  const index = results.findLastIndex((result) => result !== false);
  return index === -1 || results[index] === true ? index : undefined;
}

function variablesOf(example = '') {
  const variables = {};
  for (const part of example.split(' and ').filter(Boolean)) {
    const [path, json] = part.split(' = ');
    if (path === 'o.s') variables.o = { s: JSON.parse(json) };
    else variables[path] = JSON.parse(json);
  }
  return variables;
}

function checkGateway(flows): void {
  const conditions = flows.map((flow) => flow.condition);
  const targets = flows.map((flow) => flow.target);
  const overlapsOf = (texts) => findingsOf([gatewayModel(texts, { targets })], ['overlapping-conditions']);
  const overlap = (results) => new Set(targets.filter((_, index) => results[index] === true)).size > 1;
  const findings = overlapsOf(conditions).map(({ message }) => readOverlap(message));
  const before = resultsOf(conditions, ALL_VALUES);
  assert.equal(
    findings.length > 0,
    before.some(overlap),
    'There is a finding exactly if some values overlap.',
  );

  const scene = new InstanceScene([gatewayModel(conditions, { targets })]);
  for (const { flows: named, example, taken } of findings) {
    const variables = variablesOf(example);
    const [results] = resultsOf(conditions, [variables]);
    assert.ok(
      named.every((index) => results[index] === true),
      `${example} makes the conditions true.`,
    );
    if (taken === undefined) {
      const isDecided = (each) =>
        named.every((index) => each[index] === true) && choiceOf(each) !== undefined;
      assert.ok(
        !before.some(isDecided),
        'The winner is left open only if all such values raise an incident.',
      );
      continue;
    }
    scene.start('p', variables);
    assert.equal(scene.written('SEQUENCE_FLOW_TAKEN').at(-1).elementId, taken);
    assert.equal(`f${choiceOf(results)}`, taken);
  }

  const suggested = conditions.map(
    (text, index) => findings.find(({ changed }) => changed === index)?.suggestion ?? text,
  );
  const after = resultsOf(suggested, ALL_VALUES);
  for (const [index, results] of before.entries()) {
    const [choice, newChoice] = [choiceOf(results), choiceOf(after[index])];
    if (choice !== undefined && results.filter((result) => result === true).length <= 1)
      assert.equal(
        newChoice,
        choice,
        `${JSON.stringify(ALL_VALUES[index])} keeps its path with ${suggested}.`,
      );
    if (results.includes(true))
      assert.ok(after[index].includes(true), 'No overlap falls to the default flow.');
  }
  if (findings.every(({ suggestion }) => suggestion !== undefined)) {
    assert.deepEqual(overlapsOf(suggested), []);
    assert.ok(!after.some(overlap));
  }
}

it(
  'reports exactly the gateways whose random conditions overlap, with real examples and safe suggestions',
  { timeout: 300_000 },
  async () => {
    await fc.assert(fc.property(gateway, checkGateway), { numRuns: RUNS });
  },
);
