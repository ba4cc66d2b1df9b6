// A correction of an instance whose copies were computed by an earlier version of its model (spec 13 §9.7).
import { describe, expect, it } from 'vitest';
import { IBAN, inSubProcess, LOOP, NEW, Scene, task } from './support/edit-scene.js';

const ALL = { refreshesCopies: true };
const SEQUENTIAL = `${LOOP} loop.sequential=true in.price="=item.price"`;
const ITEMS = { items: [{ price: 10 }, { price: 20 }, { price: 30 }], coupon: 'A' };

function migrated(scene: Scene, body: string, platform = '8.9.0'): Scene {
  const targetProcessDefinitionKey = scene.deployModel(`process p platform=${platform}\n${body}`);
  const request = { processInstanceKey: scene.key, targetProcessDefinitionKey, mapsEqualIds: true };
  expect(scene.send('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', scene.key, request).reason).toBeUndefined();
  return scene;
}

function remainingPrices(scene: Scene): number[] {
  const prices = [];
  for (; scene.inputs.length > 0; scene.finish()) prices.push(scene.inputs[0].price);
  return prices;
}

const staleIn = ({ reason }) => reason && [reason.kind, ...reason.copies.map(({ name }) => name)].join(' ');

describe.each(['8.3.0', '8.9.0'])('a loop of %s that fails at its second row', (platform) => {
  const into = (attributes: string) =>
    migrated(new Scene(task(SEQUENTIAL), ITEMS, platform).finish().fail(), task(attributes), platform);

  it('rejects an edit of the list that it no longer reads, and takes an edit of its item', () => {
    const scene = into(SEQUENTIAL.replace('"=items"', '"=approved"'));
    const reason = { kind: 'KEPT_LOOP_ITEM', problem: 'MIGRATED', list: 'items' };

    expect(scene.correct({ 'items[2].price': 22 }, ALL).reason).toMatchObject(reason);
    expect(scene.edit({ 'items[3].price': 33 }, ALL).reason).toMatchObject(reason);
    expect(scene.edit({ 'items[3].price': 33 }).reason).toBeUndefined();
    expect(remainingPrices(scene.retry({ 'item.price': 22, coupon: 'B' }, ALL))).toEqual([22, 30]);
  });

  it('follows a list that its new collection still reads', () => {
    const scene = into(SEQUENTIAL.replace('"=items"', '"=items[price > 0]"'));

    scene.retry({ 'items[2].price': 22, 'items[3].price': 33 }, ALL);

    expect(remainingPrices(scene)).toEqual([22, 33]);
  });

  it('does not retry an item that has another name now with its old value', () => {
    const scene = into(SEQUENTIAL.replace('=item ', '=row ').replace('item.price', 'row.price'));

    expect(staleIn(scene.correct({ 'items[2].price': 22 }, ALL))).toBe('OUTDATED_COPIES item');
    expect(staleIn(scene.correct({ 'item.price': 22 }, ALL))).toBe('OUTDATED_COPIES price');
    scene.retry({ 'items[3].price': 33, price: 22 }, ALL);
    expect(remainingPrices(scene)).toEqual([22, 33]);
  });
});

describe.each([
  ['has another source', 'in.account="=customer.bank"'],
  ['is gone', 'in.other="=coupon"'],
])('an input mapping that %s in the new version', (_, mapping) => {
  it('does not let a failed job run again with the old value', () => {
    const scene = migrated(new Scene(task(IBAN)).fail(), task(mapping));

    expect(staleIn(scene.correct(NEW, ALL))).toBe('OUTDATED_COPIES account');
    expect(scene.retry({ ...NEW, account: 'new' }, ALL).inputs).toMatchObject([{ account: 'new' }]);
  });

  it('rejects an edit that the steps of its sub-process would miss, unless it is forced', () => {
    const scene = migrated(new Scene(inSubProcess(IBAN)), inSubProcess(mapping));

    expect(staleIn(scene.edit(NEW, ALL))).toBe('OUTDATED_COPIES account');
    expect(scene.edit(NEW, { ...ALL, isForced: true }).kept).toMatchObject([
      { kind: 'COPY', name: 'account' },
    ]);
  });

  it('does not keep the other fields from being corrected', () => {
    const scene = migrated(new Scene(task(IBAN)).fail(), task(mapping));

    scene.retry({ 'customer.name': 'Anna' }, ALL);

    expect(scene.inputs).toMatchObject([{ account: 'old', customer: { name: 'Anna' } }]);
  });
});
