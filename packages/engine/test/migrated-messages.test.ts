// A migration to another process takes along what messages know by the id of the process (spec 30 §8.5).
import { describe, expect, it } from 'vitest';
import { MigrationScene } from './support/migration-scene.js';
import { strangersIn } from './support/one-definition.js';

const BUFFERED = 'ttl=60000';
const startedBy = (id: string, message?: string) => `
process ${id}
  opened: startEvent ${message === undefined ? '' : `onMessage=${message}`}
  work: serviceTask type=work
  f1: opened -> work`;

describe.each([1, 3])('on %i partitions', (partitionCount) => {
  function claimAndDispute() {
    const scene = new MigrationScene(partitionCount);
    scene.deploy(startedBy('claim', 'claim'), startedBy('dispute', 'dispute'));
    scene.publish('claim', 'k', BUFFERED);
    return { scene, key: scene.active('claim')[0] };
  }

  it('a migrated instance holds its key in the new process until it ends', () => {
    const { scene, key } = claimAndDispute();

    scene.migrate(key, 'dispute');
    scene.publish('dispute', 'k', BUFFERED);
    expect(scene.active('dispute')).toEqual([key]);

    scene.completeJob('work');
    expect(scene.active('dispute')).toHaveLength(1);
    expect(scene.active('dispute')).not.toContain(key);
  });

  it('the key is free in the old process', () => {
    const { scene, key } = claimAndDispute();

    scene.migrate(key, 'dispute');
    expect(scene.active('claim')).toEqual([]);

    scene.publish('claim', 'k');
    expect(scene.active('claim')).toHaveLength(1);
  });

  it('a buffered message starts the old process, but not in a dry run', () => {
    const { scene, key } = claimAndDispute();
    scene.publish('claim', 'k', BUFFERED);

    scene.migrate(key, 'dispute', {}, 'CHECK');
    expect(scene.active('claim')).toEqual([key]);

    scene.migrate(key, 'dispute');
    expect(scene.active('dispute')).toEqual([key]);
    expect(scene.active('claim')).toHaveLength(1);
  });

  it('the migration is rejected while the key is taken in the target', () => {
    const { scene, key } = claimAndDispute();
    scene.publish('dispute', 'k');

    expect(scene.migrate(key, 'dispute').reason).toMatch(
      /correlation key 'k', and an active instance of the process 'dispute' holds the same key/,
    );
  });

  it('instances share a key in a process without a message start event, and the last one frees it', () => {
    const { scene, key } = claimAndDispute();
    scene.publish('dispute', 'k');
    scene.deploy(startedBy('archive'));

    for (const each of [key, ...scene.active('dispute')]) scene.migrate(each, 'archive');
    scene.deploy(startedBy('archive', 'archive'));
    scene.publish('archive', 'k', BUFFERED);
    const [, second] = scene.active('archive');
    scene.completeJob('work');

    expect(scene.active('archive')).toEqual([second]);
  });

  it('the message that has started the instance does not start its new process again', () => {
    const { scene, key } = claimAndDispute();
    scene.deploy(startedBy('renamed', 'claim'));

    scene.migrate(key, 'renamed');
    scene.completeJob('work');

    expect(scene.active('renamed')).toEqual([]);
  });

  it('an event does not get a buffered message for the second time', () => {
    const model = (id: string) => `${startedBy(id)}
      note: boundaryEvent attachedTo=work onMessage=note correlationKey="=key" cancelActivity=false
      file: serviceTask type=file
      f2: note -> file`;
    const scene = new MigrationScene(partitionCount);
    scene.deploy(model('claim'), model('dispute'));
    const key = scene.create('claim', { key: 'k' });
    scene.publish('note', 'k', BUFFERED);

    scene.migrate(key, 'dispute');
    scene.publish('note', 'k', BUFFERED);

    expect(scene.active('file')).toHaveLength(2);
  });

  describe('after the first of two instalments', () => {
    const instalments = (id: string) => `process ${id}
      start: startEvent
      first: intermediateCatchEvent onMessage=payment correlationKey="=key"
      work: serviceTask type=work
      second: intermediateCatchEvent onMessage=payment correlationKey="=key"
      paid: serviceTask type=paid
      f1: start -> first
      f2: first -> work
      f3: work -> second
      f4: second -> paid`;

    function paidOnce(correlationKey = 'k') {
      const scene = new MigrationScene(partitionCount);
      scene.deploy(...['loan', 'credit', 'debt'].map(instalments));
      const key = scene.create('loan', { key: correlationKey });
      scene.publish('payment', correlationKey, BUFFERED);
      return { scene, key };
    }

    it.each([
      ['k', ['credit']],
      ['l', ['credit', 'debt']],
      ['m', ['credit', 'loan', 'debt']],
    ])('the buffered payment for %s does not count again in %j', (correlationKey, targets) => {
      const { scene, key } = paidOnce(correlationKey);

      for (const target of targets) scene.migrate(key, target);
      scene.completeJob('work');
      expect(scene.active('paid')).toEqual([]);

      scene.publish('payment', correlationKey, BUFFERED);
      expect(scene.active('paid')).toHaveLength(1);
    });

    it('a later payment counts, although the old process has received it too', () => {
      const { scene, key } = paidOnce();
      scene.migrate(key, 'credit');
      scene.cluster.advance(1);
      scene.create('loan', { key: 'k' });
      scene.publish('payment', 'k', BUFFERED);

      scene.completeJob('work');

      expect(scene.active('paid')).toHaveLength(1);
    });
  });
});

it('the search for rows that a migration has left behind finds a start lock', () => {
  const scene = new MigrationScene();
  scene.deploy(startedBy('claim', 'claim'));
  scene.publish('claim', 'k');
  const { state } = scene.cluster.partition(1);
  const { locks } = state.messageStartEventSubscriptions;
  const [[key, lock]] = locks.entries();

  locks.put(key, { ...lock, bpmnProcessId: 'other' });

  expect(strangersIn(state)).toEqual([`message-start-locks ${key}`]);
});
