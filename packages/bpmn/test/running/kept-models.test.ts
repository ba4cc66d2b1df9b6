// An open task keeps its form, and a called instance keeps its version. Their results are compared with the reads ahead.
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { describe, expect, it } from 'vitest';
import { BreakingChanges, readKeptModel, Release, SkippedWrites } from '../../src/data-flow/index.js';
import { dataOfModels, decisionWith, formWith, instanceAt, processWith, script } from '../written-models.js';

const REVIEW = 'review: userTask native=true formId=f';
const CALL = 'call: callActivity calls=c';

/** A migration names every misfit. Only a proven one fails the dry run of a release, and the others are in brackets here. */
function misfitsOf(kept, current, { contract, state, link: place } = {}) {
  const [keptData, models] = [dataOfModels([kept]), dataOfModels(current, contract)];
  const elementId = kept.kind === 'form' ? 'review' : 'call';
  const model = readKeptModel(keptData, keptData.processes[0]);
  const link = { calledProcessId: null, elementId, model, ...place };
  const [process] = models.processes;
  const instance = instanceAt(elementId, state);
  const version = { process, before: models, after: models, isOwn: () => true, unfollowed: [] };
  const proven = new BreakingChanges(new Release(models), version)
    .of(instance, [link])
    .flatMap((change) => (change.link === link ? change.message : []));
  return new SkippedWrites(process, models)
    .misfitsOf(link, instance)
    .map((message) => (proven.includes(message) ? message : `(${message})`))
    .join(' ');
}

const reading = (feel, task = REVIEW) => processWith('p', task, script('sum', feel));
const unwritten = (name, reader = 'sum') => `It does not write '${name}', which '${reader}' expects.`;

describe('a kept form that writes a string where the current one writes a number', () => {
  const MESSAGE = "It writes 'days' as a string, but 'sum' expects a number.";
  const KEPT = formWith('textfield days', 'textfield again', 'number fee');
  const CURRENT = formWith('number days', 'number again', 'number fee');

  tableTest([
    'floor(days)',
    'days * 2',
    'days + 1',
    'days + fee',
    'days > fee',
    'days > 5',
    'sum([1, ceiling(days)])',
  ])('breaks %s', (feel) => {
    expect(misfitsOf(KEPT, [reading(feel), CURRENT])).toBe(MESSAGE);
  });

  tableTest([
    'days',
    'string(days)',
    'days = "none"',
    'days = null',
    '[days, upper case(fee)]',
    'if days instance of number then floor(days) else number(days)',
    'get or else(days * 2, number(days) * 2)',
    '[days, for days in [1] return floor(days)]',
  ])('is not proven to break %s', (feel) => {
    expect(misfitsOf(KEPT, [reading(feel), CURRENT])).toBe(`(${MESSAGE})`);
  });

  it('is not proven to break a comparison with a field that has changed alike', () => {
    expect(misfitsOf(KEPT, [reading('days = again'), CURRENT])).toBe(
      `(${MESSAGE}) (${MESSAGE.replace('days', 'again')})`,
    );
  });

  it('is not proven to break a function behind a gateway that tests the type', () => {
    const gateway = ['g: exclusiveGateway default=to_sum', '+end: endEvent'];
    const old = '+old: g -> end if "=days instance of string"';
    const process = processWith('p', REVIEW, ...gateway, old, script('sum', 'floor(days)'));
    expect(misfitsOf(KEPT, [process, CURRENT])).toBe(`(${MESSAGE}) (${MESSAGE.replace('sum', 'old')})`);
  });

  it('breaks a sum with a variable from another step, whose type the process tests', () => {
    const steps = [
      script('base', '1'),
      script('is', 'base instance of number'),
      REVIEW,
      script('sum', 'base + days'),
    ];
    expect(misfitsOf(KEPT, [processWith('p', ...steps), CURRENT])).toBe(MESSAGE);
  });

  it('breaks a function in the input of a decision', () => {
    const process = processWith('p', REVIEW, 'sum: businessRuleTask decision=d result=level');
    expect(misfitsOf(KEPT, [process, CURRENT, decisionWith('floor(days)', ['-', '1'])])).toBe(MESSAGE);
  });
});

describe('a kept form', () => {
  tableTest([
    ['number old', 'days * 2', [], unwritten('days')],
    ['number days', 'days * 2', [], ''],
    ['number old', 'days * 2', ['days'], `(${unwritten('days')})`],
    ['number old', 'get or else(days, 0)', [], unwritten('days')],
    ['number old', 'get or else(days, old)', [], ''],
    ['number old', '[days * 2, old]', [], unwritten('days')],
    ['button', 'days * 2', [], unwritten('days')],
    ['button', 'days * 2', ['days'], ''],
    ['button', 'get or else(days, 0)', [], `(${unwritten('days')})`],
  ])('with a %s, ahead of %s and with the variables %j, has the misfit: %s', (kept, feel, variables, is) => {
    expect(
      misfitsOf(formWith(kept), [reading(feel), formWith('number days')], { state: { variables } }),
    ).toBe(is);
  });

  const option = (reader) => `It can set 'route' to "post", which '${reader}' does not expect.`;

  tableTest([
    ['route = "letter"', option('sum')],
    ['route = "mail"', `(${option('sum')})`],
    ['route in ("letter", "post")', ''],
    ['list contains(["letter", "post"], route)', ''],
    ['list contains(["letter"], route)', option('sum')],
  ])('with a renamed option, ahead of %s, has the misfit: %s', (feel, expected) => {
    const current = [reading(feel), formWith('radio route letter mail')];
    expect(misfitsOf(formWith('radio route post mail'), current)).toBe(expected);
  });

  tableTest([
    ['button', { 'days?': 'number' }, ''],
    ['button', { days: 'number' }, unwritten('days', 'ship')],
    ['number old', { 'days?': 'number' }, unwritten('days', 'ship')],
    ['textfield days', { days: 'number' }, "It writes 'days' as a string, but 'ship' expects a number."],
    ['textfield days', { days: 'any' }, ''],
    ['radio route post mail', { route: 'letter|mail' }, option('ship')],
    ['radio route post mail', { route: 'string' }, ''],
    ['checklist route post mail', { route: ['letter|mail'] }, option('ship')],
    ['number to.zip', { to: { zip: 'number', city: 'string' } }, unwritten('to.city', 'ship')],
    ['number to.zip', { to: { zip: 'number', 'city?': 'string' } }, ''],
    ['number to.zip', { to: { zip: 'number', country: 'string' } }, ''],
  ])('with a %s, ahead of a worker that reads %j, has the misfit: %s', (kept, reads, expected) => {
    const form = formWith('number days', 'radio route letter mail', 'number to.zip', 'textfield to.city');
    const current = [processWith('p', REVIEW, 'ship: serviceTask type=ship'), form];
    expect(misfitsOf(formWith(kept), current, { contract: { jobs: { ship: { reads } } } })).toBe(expected);
  });

  tableTest([
    ['number to.zip', 'to.zip', ''],
    ['number to.zip', 'to.city', unwritten('to.city')],
    ['number to.zip', 'get or else(to.city, "")', `(${unwritten('to.city')})`],
    ['number to.town', 'get or else(to.city, "")', unwritten('to.city')],
    ['number to.city', 'to.city = "Ulm"', "It writes 'to.city' as a number, but 'sum' expects a string."],
    ['number to.city', 'trim(to.city)', "It writes 'to.city' as a number, but 'sum' expects a string."],
  ])('with the nested %s, ahead of %s, has the misfit: %s', (kept, feel, expected) => {
    const current = [reading(feel), formWith('number to.zip', 'textfield to.city')];
    expect(misfitsOf(formWith(kept), current)).toBe(expected);
  });

  const READS = script('sum', 'days * 2');
  const SHOWS = { kind: 'form', id: 'g', text: '{"id":"g","components":[{"type":"text","text":"=days"}]}' };

  tableTest([
    ['a read that has been passed', [script('first', 'days'), REVIEW], ''],
    ['a value that is replaced first', [REVIEW, script('set', '1', 'days'), READS], ''],
    ['a value that an output mapping replaces', [`${REVIEW} out.days="=1"`, READS], ''],
    ['a value that a later form only shows', [REVIEW, 'show: userTask native=true formId=g'], ''],
    ['an output mapping', [`${REVIEW} out.x="=days"`], unwritten('days', 'review')],
    ['a loop', [`${REVIEW} loop.inputCollection="=[1]"`, READS], unwritten('days')],
    ['an element that is gone', [REVIEW.replace('review', 'other'), READS], ''],
  ])('that lacks a field is judged with %s', (_, steps, expected) => {
    const current = [processWith('p', ...steps), formWith('number days'), SHOWS];
    expect(misfitsOf(formWith('number old'), current)).toBe(expected);
  });

  tableTest([
    [true, "It does not write 'days', which a caller of the target expects."],
    [false, ''],
  ])('has to write the results of an instance only if that is called (%s)', (isCalled, expected) => {
    const models = dataOfModels([processWith('p', REVIEW), formWith('number days')]);
    const link = { calledProcessId: null, elementId: 'review', model: readKeptModel(dataOfModels([])) };
    const skipped = new SkippedWrites(models.processes[0], models);
    expect(skipped.misfitsOf(link, instanceAt('review', { isCalled })).join()).toBe(expected);
  });

  tableTest([
    ['c', unwritten('days')],
    ['other', ''],
  ])('in the called process %s is compared with the reads of the caller', (calledProcessId, expected) => {
    const current = [reading('days * 2', CALL), processWith('c', REVIEW), formWith('number days')];
    const options = { link: { calledProcessId }, state: instanceAt('call') };
    expect(misfitsOf(formWith('number old'), current, options)).toBe(expected);
  });
});

describe('a called instance', () => {
  tableTest([
    ['{sheet: 1}', '{page: 2}', 'entry.page', unwritten('entry.page')],
    ['{page: 1}', '{page: 2}', 'entry.page', ''],
    ['["1"]', '[2]', 'sum(entry)', "It writes 'entry' as a string, but 'sum' expects a number."],
    ['[{sheet: 1}]', '[{page: 2}]', 'entry[1].page', unwritten('entry.page')],
    ['{id: 1, sheet: 1}', '{id: 1, page: 2}', 'get or else(entry.page, 0)', unwritten('entry.page')],
    ['own()', '{page: 2}', 'entry.page', ''],
    ['"a"', 'own()', 'entry > 1', ''],
    ['1', '{page: 2}', 'entry', "(It writes 'entry' as a number, but 'sum' expects an object.)"],
  ])('that returns %s in place of %s, ahead of %s, has the misfit: %s', (kept, current, feel, expected) => {
    const returning = (value) => processWith('c', script('entry', value));
    expect(misfitsOf(returning(kept), [reading(feel, CALL), returning(current)])).toBe(expected);
  });

  it('does not meet the reads inside the current version', () => {
    const called = processWith('c', script('a', '1'), script('b', 'a'));
    expect(misfitsOf(processWith('c', script('b', '1')), [processWith('p', CALL), called])).toBe('');
  });

  const uncaught = (type) => `It can throw the ${type} 'OLD', which the calling process does not catch.`;

  tableTest([
    ['error=OLD', 'error=NEW', 'error=NEW', uncaught('error')],
    ['error=OLD', 'error=NEW', 'error=OLD', ''],
    ['error=OLD', 'error=NEW', 'error=*', ''],
    ['error=OLD', 'error=NEW', 'error=OTHER', `(${uncaught('error')})`],
    ['error=OLD', 'error=OLD', 'error=OTHER', ''],
    ['error=OLD', 'escalation=OLD', 'error=OTHER', `(${uncaught('error')})`],
    ['escalation=OLD', 'escalation=NEW', 'escalation=NEW', uncaught('escalation')],
    ['escalation=OLD', 'escalation=NEW', 'escalation=OLD', ''],
    ['error=OLD', 'escalation=OLD', 'escalation=OLD', uncaught('error')],
    ['escalation=OLD', 'error=NEW', 'error=NEW', uncaught('escalation')],
    ['error="=code"', 'error=NEW', 'error=NEW', ''],
  ])('that throws %s in place of %s, with a handler for %s, has the misfit: %s', (kept, now, caught, is) => {
    const throwing = (event) => processWith('c', `end: endEvent ${event}`);
    const caller = processWith('p', CALL, `+handler: boundaryEvent attachedTo=call ${caught}`);
    expect(misfitsOf(throwing(kept), [caller, throwing(now)])).toBe(is);
  });
});
