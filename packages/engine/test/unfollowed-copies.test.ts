// A copy follows its source, or the change is rejected, and a warning names only what can happen (spec 13 §9.7).
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { describe, expect, it } from 'vitest';
import { called, IBAN, inSubProcess, keptIn, NEW, Scene, task, UNSET } from './support/edit-scene.js';

const ALL = { refreshesCopies: true };
const TIMER = 'start: startEvent\n wait: intermediateCatchEvent timeDuration=PT1H\n f: start -> wait';

describe('a copy that differs from its source', () => {
  const outdated = (body: string) => {
    const scene = new Scene(body);
    scene.edit({ 'customer.iban': 'between' });
    return scene;
  };

  tableTest([
    ['a waiting job', task(IBAN)],
    ['a sub-process', inSubProcess(IBAN)],
    ['a called process', called('')],
  ])('rejects the edit if %s would get the old value', (_, body) => {
    expect(outdated(body).edit(NEW, ALL).reason).toMatchObject({ kind: 'OUTDATED_COPIES' });
    expect(outdated(body).edit(NEW, { ...ALL, isForced: true }).reason).toBeUndefined();
  });

  it('rejects the edit no longer once it has the new value', () => {
    const scene = outdated(inSubProcess(IBAN));
    scene.edit({ account: 'new' }, { ...ALL, scopeKey: scene.keyOf('sub') });
    expect(keptIn(scene.edit(NEW, ALL))).toEqual([]);
  });

  it('rejects the edit also if a worker has set it, and is reported if the edit is forced', () => {
    const scene = new Scene(task(IBAN)).fail({ account: 'own' });
    expect(scene.edit(NEW, ALL).reason).toMatchObject({ kind: 'OUTDATED_COPIES' });
    expect(keptIn(scene.edit(NEW, { ...ALL, isForced: true }))).toEqual(['COPY account pay']);
  });

  it('is ignored in a called process that neither reads nor returns it', () => {
    expect(keptIn(outdated(called('propagateAllChildVariables=false', TIMER)).edit(NEW, ALL))).toEqual([]);
  });
});

tableTest([
  ['returns all variables', '', TIMER, [true]],
  ['returns it by a mapping', 'out.to="=customer.iban"', TIMER, [true]],
  ['only hands it to a worker', 'propagateAllChildVariables=false', task(), [undefined]],
  ['only maps it', 'out.code="=coupon"', task(IBAN), [undefined]],
  ['reads and returns other variables', 'out.code="=coupon"', task('in.code="=coupon"'), []],
])('warns of an unrefreshed called process by what it does: it %s', (_, attributes, inner, returned) => {
  const { kept } = new Scene(called(attributes, inner)).edit(NEW);
  expect(kept.filter(({ kind }) => kind === 'CALLED_PROCESS').map(({ isReturned }) => isReturned)).toEqual(
    returned,
  );
});

describe('a new field that differs from an old one only in case', () => {
  const TYPO = { 'customer.IBAN': 'new' };

  it('is rejected unless it is forced', () => {
    const scene = new Scene(task(IBAN)).fail();
    const reason = { kind: 'OTHER_CASE', name: 'customer.IBAN', variable: 'customer.iban' };
    expect([scene.correct(TYPO).reason, scene.edit(TYPO).reason]).toMatchObject([reason, reason]);
    expect(scene.edit({ Coupon: 'B' }).reason).toMatchObject({ kind: 'OTHER_CASE', variable: 'coupon' });
    expect(scene.edit(TYPO, { isForced: true }).reason).toBeUndefined();
  });

  it('is accepted if the old one is removed, or if the model reads the new one', () => {
    expect(new Scene(task()).edit({ ...TYPO, 'customer.iban': UNSET }).reason).toBeUndefined();
    expect(new Scene(task('in.to="=customer.IBAN"')).fail().retry(TYPO).inputs).toMatchObject([
      { to: 'new' },
    ]);
  });
});
