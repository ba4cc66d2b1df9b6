// An edit or a correction that cannot or may not be applied changes nothing, and its dry run says the same (spec 13 §9.7).
import { DEFAULT_TENANT_ID, keyToText } from '@grevy/protocol';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { describe, expect, it } from 'vitest';
import { MAX_VISITED_CORRECTION_SCOPES } from '../src/limits.js';
import {
  called,
  CASE,
  editOf,
  IBAN,
  inSubProcess,
  keptIn,
  NEW,
  Scene,
  task,
  UNSET,
} from './support/edit-scene.js';

describe.each(['correct', 'edit'] as const)('%s', (command) => {
  const failed = (variables: object | string = CASE) => new Scene(task(IBAN), variables).fail();

  it('rejects a path that cannot be read', () => {
    expect(failed()[command]({ ...NEW, 'items[0]': 1 }).reason).toContain('items[0]');
  });

  it('is rejected in a banned instance', () => {
    const scene = failed();
    scene.ban(scene.key);
    expect(scene[command](NEW).reason).toContain('banned');
  });

  it('needs the permission to update the process', () => {
    expect(failed().asOperatorOf(['other'])[command](NEW).reason).toContain('UPDATE_PROCESS_INSTANCE');
  });

  it('is rejected if the copies cannot be computed within the budget', { tags: 'long' }, () => {
    const body = task('in.total="=sum(for i in 1..amount return 1)"');
    const scene = new Scene(body, { amount: 1 }, '8.9.0', { limits: { expressionTimeoutMs: 1 } }).fail();
    expect(scene[command]({ amount: 1e6 }, { refreshesCopies: true }).reason).toEqual({
      kind: 'BUDGET_SPENT',
    });
  });
});

describe('an expected value', () => {
  const STORED = '{"v":{"id":12345678901234567890,"net":1.50,"rows":[1,2],"none":null,"empty":{}}}';

  tableTest([
    ['v', '{"empty":{},"none":null,"rows":[1,2.0],"net":1.5,"id":12345678901234567890}', true],
    ['v.none', 'null', true],
    ['v.missing', 'null', false],
    ['v.id', '12345678901234567891', false],
    ['v.net', '"1.5"', false],
    ['v.rows', '[2,1]', false],
    ['v.rows', '[1]', false],
    ['v.empty', '[]', false],
    ['v.empty', 'null', false],
    ['v.empty', '{"a":null}', false],
  ])('of %s as %s is met: %s', (path, expected, isMet) => {
    const { reason } = new Scene(task(), STORED).edit({}, { edits: [editOf(path, '0', { expected })] });
    expect(reason).toEqual(isMet ? undefined : { kind: 'UNEXPECTED_VALUE', path });
  });
});

describe('a correction', () => {
  it.each([
    ['does not exist', 7, [DEFAULT_TENANT_ID]],
    ['belongs to another tenant', undefined, ['other']],
  ])('does not find an incident that %s', (_, otherKey, tenants) => {
    const scene = new Scene(task()).fail();
    const [{ key }] = scene.rows('incidents');
    const value = { scopeKey: -1, variables: '{"coupon":"B"}', otherIncidentKeys: [otherKey ?? key] };
    expect(scene.send('VARIABLE_DOCUMENT', 'CORRECT', key, value, tenants)).toMatchObject({
      rejectionType: 'NOT_FOUND',
      reason: `Expected to correct variables for incident with key '${keyToText(otherKey ?? key)}', but no such incident was found`,
    });
    expect(scene.case).toEqual(CASE);
  });

  tableTest([
    ['refreshes no copy', { refresh: ['coupon'] }, { kind: 'UNKNOWN_COPY', name: 'coupon' }],
    [
      'has a path as the name of a whole value',
      { variables: '{"customer.name":"Bo"}' },
      { kind: 'PATH_AS_NAME', name: 'customer.name', variable: 'customer' },
    ],
    [
      'has a placeholder without a stored value',
      { variables: '{"pin":"(hidden)"}', keepsMaskedValues: true },
      { kind: 'UNRESOLVED_PLACEHOLDER', name: 'pin', problem: 'NO_STORED_VALUE' },
    ],
  ])('by path is rejected if it %s', (_, fields, reason) => {
    expect(new Scene(task(IBAN)).fail().correct(NEW, fields).reason).toEqual(reason);
  });
});

describe('an edit without an incident', () => {
  const inScope = (scene, id: string, scopeKey: number) =>
    scene.edit({}, { scopeKey: scene.keyOf(id), edits: [editOf('coupon', '"B"', { scopeKey })] }).reason;

  tableTest([
    ['a scope inside its element', 'child', 'pay'],
    ['a calling process', 'pay', 'p'],
  ])('cannot name %s', (_, id, named) => {
    const scene = new Scene(called(''));
    expect(inScope(scene, id, scene.keyOf(named))).toBe(
      `Expected the scope of an edit to be the element with key '${keyToText(scene.keyOf(id))}' or to contain it, but '${keyToText(scene.keyOf(named))}' does not`,
    );
  });

  it('stays in a called process, and says that the caller keeps its value', () => {
    const scene = new Scene(called(''));
    expect(keptIn(scene.edit(NEW, { scopeKey: scene.keyOf('pay') }))).toEqual(['SOURCE customer p']);
    expect([scene.inputs[0].customer.iban, scene.case]).toEqual(['new', CASE]);
  });

  it('removes only a local variable with LOCAL, also when it is repeated', () => {
    const scene = new Scene(task('in.coupon="=1"'));
    const remove = () =>
      scene.edit({ coupon: UNSET }, { scopeKey: scene.keyOf('pay'), updateSemantics: 'LOCAL' }).reason;
    expect(remove()).toBeUndefined();
    expect(remove()).toEqual({ kind: 'INVALID_PATH', path: 'coupon', part: 'coupon', problem: 'MISSING' });
    expect(scene.inputs).toEqual([CASE]);
  });

  describe('of a user task with listeners', () => {
    const TASK = 'start: startEvent\n t: userTask native=true taskListeners=updating:check\n f: start -> t';

    it.each([
      ['remove a variable', { coupon: UNSET }, {}],
      ['set only missing variables', { extra: 1 }, { ifMissing: true }],
    ])('cannot %s', (_, edits, fields) => {
      const scene = new Scene(TASK);
      expect(scene.edit(edits, { scopeKey: scene.keyOf('t'), ...fields }).reason).toEqual({
        kind: 'TASK_LISTENERS',
        stepId: 't',
      });
    });

    it('is rejected while the listeners check another update', () => {
      const scene = new Scene(TASK);
      const scopeKey = scene.keyOf('t');
      scene.edit({ coupon: 'B' }, { scopeKey });
      expect(scene.edit({ coupon: 'C' }, { scopeKey }).reason).toContain("'UPDATING'");
      expect(scene.finish().case.coupon).toBe('B');
    });
  });

  describe('that cannot visit all running steps', { tags: 'long' }, () => {
    it('says so, and refreshes none of their copies if the budget ends the search', () => {
      const body = task('in.total="=sum(for i in 1..amount return 1)"');
      const scene = new Scene(body, { amount: 1 }, '8.9.0', { limits: { expressionTimeoutMs: 1 } });
      expect(scene.edit({ amount: 1e6 })).toMatchObject({ kept: [], hasMoreKept: true });
      expect(scene.inputs).toEqual([{ amount: 1e6, total: 1 }]);
    });

    it('refreshes no copies beyond the limit of scopes', () => {
      // The process and the body of the loop are scopes too.
      const scene = new Scene(task('loop.inputCollection="=for i in 1..n return i"'), {
        n: MAX_VISITED_CORRECTION_SCOPES - 1,
      });
      const value = {
        scopeKey: scene.key,
        variables: '{"a":1}',
        reportsResult: true,
        refreshesCopies: true,
      };
      expect(scene.send('VARIABLE_DOCUMENT', 'UPDATE', -1, value).reason).toBe('{"kind":"TOO_MANY_SCOPES"}');
      const { record } = scene.finish().send('VARIABLE_DOCUMENT', 'UPDATE', -1, value);
      expect(JSON.parse(record.value.report)).toMatchObject({ kept: [], hasMoreKept: false });
    });
  });
});

describe('the role `support`', () => {
  const CALL = task('in.url="=address" in.token="{{secrets.ERP}}"');
  const failed = () =>
    new Scene(CALL, { address: 'https://erp.example/1' })
      .fail()
      .asOperatorOf(['p'], { unlimitedProcessIds: [] });
  const update = (scene, url: string, scopeKey: number, updateSemantics = 'PROPAGATE') =>
    scene.send('VARIABLE_DOCUMENT', 'UPDATE', -1, {
      scopeKey,
      updateSemantics,
      variables: JSON.stringify({ url }),
    });

  tableTest([
    ['a correction of the source', (scene, address) => scene.correct({ address })],
    [
      'a correction with a whole value',
      (scene, url) => scene.correct({}, { variables: JSON.stringify({ url }) }),
    ],
    [
      'an edit that refreshes the input',
      (scene, address) => scene.edit({ address }, { refreshesCopies: true }),
    ],
    ['an update', (scene, url) => update(scene, url, scene.keyOf('pay'))],
    ['a local update', (scene, url) => update(scene, url, scene.keyOf('pay'), 'LOCAL')],
  ])('changes the path of a call with a secret, but not its host, by %s', (_, change) => {
    const scene = failed();
    expect(change(scene, 'https://other.example/1').reason).toContain(
      "may not change a host, a secret or the credential in the input 'url' of 'pay'",
    );
    expect(change(scene, 'https://erp.example/2').reason).toBeUndefined();
    expect(scene.inputs).toMatchObject([{ url: 'https://erp.example/2' }]);
  });

  it('cannot redirect the input of a sub-process by an update of a step inside it', () => {
    const scene = new Scene(inSubProcess('in.url="https://erp.example" in.token="{{secrets.ERP}}"'));
    scene.asOperatorOf(['p'], { unlimitedProcessIds: [] });
    expect(update(scene, 'https://other.example', scene.keyOf('pay')).rejectionType).toBe('FORBIDDEN');
  });
});

describe('a sender who may update only one process of a call hierarchy', () => {
  it('corrects the called process, and learns that the caller keeps its value', () => {
    const scene = new Scene(called('', task(IBAN))).fail().asOperatorOf(['child']);
    const report = scene.correct(NEW);
    expect(keptIn(report)).toEqual(['CALLER customer child']);
    expect(report.variables.map(({ bpmnProcessId }) => bpmnProcessId)).not.toContain('p');
    expect([scene.inputs[0].account, scene.case]).toEqual(['new', CASE]);
  });

  it('cannot choose a scope of the caller', () => {
    const scene = new Scene(called('')).fail().asOperatorOf(['child']);
    expect(scene.correct(NEW, { scopeId: 'p' }).reason).toContain('UPDATE_PROCESS_INSTANCE');
  });

  it('cannot refresh the copies of the called process, and learns nothing of its steps', () => {
    const scene = new Scene(called('', task(IBAN))).asOperatorOf(['p']);
    expect(scene.edit(NEW, { refreshesCopies: true }).reason).toContain('UPDATE_PROCESS_INSTANCE');
    expect(keptIn(scene.edit(NEW))).toEqual(['CALLED_PROCESS customer child']);
  });

  it('cannot refresh them together with whole values either', () => {
    const scene = new Scene(
      called('').replace('g: begin', 'own: serviceTask type=own\n i: begin -> own\n g: begin'),
    );
    scene.send('JOB', 'FAIL', scene.rows('jobs').find(({ type }) => type === 'own').key, { retries: 0 });
    const request = { variables: '{"coupon":"B"}', refreshesCopies: true };
    expect(scene.asOperatorOf(['p']).correct({}, request).reason).toContain('UPDATE_PROCESS_INSTANCE');
  });
});

it('rejects a dry run while the partition is on hold', () => {
  const scene = new Scene(task());
  scene.send('IMPORT', 'HOLD', -1, {});
  expect(scene.edit(NEW).reason).toContain('on hold');
});
