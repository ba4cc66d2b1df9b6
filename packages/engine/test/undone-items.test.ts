// The recipe of docs/guides/errors-and-retries.md that undoes each item of a loop.
import { expect, it } from 'vitest';
import { MigrationScene } from './support/migration-scene.js';
import { scope } from './support/written-paths.js';

const EACH = 'serviceTask type=work loop.inputCollection="=rooms" loop.inputElement=room';

it.each([
  ['the task before the loop', 'begin', 3],
  ['the loop itself', 'book', 0],
])('if a loop is canceled halfway, a handler of %s', (_, activityId, undoneItems) => {
  const scene = new MigrationScene();
  const declared = [
    'begin: task',
    `book: ${EACH}`,
    `undo: ${EACH} forCompensation=true`,
    `on: boundaryEvent attachedTo=${activityId} compensatedBy=undo`,
    'canceled: boundaryEvent attachedTo=book onMessage=cancel correlationKey="=id"',
    'throw: endEvent compensate=*',
  ];
  scene.deploy(`process p\n${scope('start begin book, canceled throw', ...declared)}`);
  scene.create('p', { id: 'k', rooms: [1, 2, 3] });
  scene.completeJob('book');
  scene.publish('cancel', 'k');

  expect(scene.jobs().map(([, { value }]) => value.elementId)).toEqual(Array(undoneItems).fill('undo'));
});
