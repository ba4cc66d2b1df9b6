// User tasks that are open at the same time, and whose forms edit the same variables.
import { checkModels } from '@grevy/gateway/model-check/check-models';
import { checkReport } from '@grevy/gateway/model-check/report';
import { field } from '@grevy/test-support/models/form-rules';
import { expect, it } from 'vitest';
import { filesOf } from './support/checked-models.js';

const FORMS = {
  vote: [
    field('checkbox', 'agrees'),
    field('textfield', 'why'),
    field('number', 'total', { readonly: true }),
  ],
  legal: [field('checkbox', 'review.legal')],
  finance: [field('checkbox', 'review.finance')],
};
const LOOP = 'loop.inputCollection="=voters" loop.inputElement=voter';
const task = (formId: string, more = '') => `userTask native=true formId=${formId} ${more}`;
const single = (element: string) => `a: ${element}\nf: start -> a`;
const forked = (gateway: string, one: string, other: string) =>
  `fork: ${gateway}\na: ${one}\nb: ${other}\nf: start -> fork\ng: fork -> a\nh: fork -> b`;

function messagesOf(elements: string): readonly string[] {
  const forms = Object.entries(FORMS).map(([id, components]) => {
    const name = `${id}.form`;
    return { path: name, name, content: Buffer.from(JSON.stringify({ id, type: 'default', components })) };
  });
  const files = [...filesOf(`process p\nstart: startEvent\n${elements}`), ...forms];
  return checkReport(checkModels(files, { nowMs: 0, zone: 'UTC', random: () => 0 }))
    .findings.filter(({ kind }) => kind === 'shared-variable' || kind === 'rejected')
    .map(({ severity, message }) => `${severity}: ${message}`);
}

it('names the variables that the items of a loop share, and the mappings that give each its own', () => {
  expect(messagesOf(single(task('vote', LOOP)))).toEqual([
    "warning: The parallel items of 'a' share 'agrees', 'why', so one person's answer appears in the form of another. " +
      `Give each item its own with these input mappings on 'a': <zeebe:input source="=null" target="agrees" /> <zeebe:input source="=null" target="why" />`,
  ]);
});

it.each([
  [
    'a sub-process in a loop',
    single(`subProcess ${LOOP} {\ns: startEvent\nt: ${task('vote')}\ng: s -> t\n}`),
    "items of 'a'",
  ],
  ['parallel branches', forked('parallelGateway', task('vote'), task('vote')), "tasks 'a' and 'b'"],
])('names the answers that are shared in %s', (_, elements, who) => {
  expect(messagesOf(elements)).toEqual([expect.stringContaining(`${who} share 'agrees', 'why', so`)]);
});

it.each([
  ['input mappings', single(task('vote', `${LOOP} in.agrees="=null" in.why="=null"`))],
  ['a sequential loop', single(task('vote', `${LOOP} loop.sequential=true`))],
  ['tasks in a row', `${single(task('vote'))}\nb: ${task('vote')}\ng: a -> b`],
  [
    'output mappings',
    forked('parallelGateway', task('vote', 'out.first="=agrees"'), task('vote', 'out.second="=agrees"')),
  ],
  ['different properties', forked('parallelGateway', task('legal'), task('finance'))],
])('has no finding for %s', (_, elements) => {
  expect(messagesOf(elements)).toEqual([]);
});
