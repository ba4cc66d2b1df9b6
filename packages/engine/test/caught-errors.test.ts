// An error event reads its error with `caught error()` (spec 11 §11.11.4).
import { describe, expect, it } from 'vitest';
import type { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { OperatedInstance } from '@grevy/test-support/engine/operated-instance';

const READS = 'out.error="=caught error()"';
const DECLINED = { code: 'DECLINED', message: 'expired', elementId: 'pay' };
const PAY = 'pay: serviceTask type=pay';

const CATCHERS = {
  'a boundary event': (attributes) => `caught: boundaryEvent attachedTo=pay error=* ${attributes}`,
  'a start event': (attributes) => `handler: subProcess triggeredByEvent=true {
    caught: startEvent error=* ${attributes}
  }`,
};

const variablesOf = ({ records }: EngineDriver) =>
  records
    .filter(({ valueType, intent }) => valueType === 'VARIABLE' && intent !== 'MIGRATED')
    .map(({ value }) => [value.name, JSON.parse(value.value)]);

const errorsOf = ({ driver }) =>
  variablesOf(driver).flatMap(([name, value]) => (name === 'error' ? [value] : []));

describe.each(Object.entries(CATCHERS))('%s', (_, catcher) => {
  const model = (activity = PAY, attributes = READS, id = 'p') => `process ${id}
    start: startEvent
    ${activity}
    ${catcher(attributes)}
    f1: start -> pay`;

  it.each([PAY, `${PAY} loop.inputCollection="=[1, 2]"`])('reads the error of %s', (activity) => {
    const instance = new OperatedInstance([model(activity)]).play('throw pay DECLINED expired');
    expect(errorsOf(instance)).toEqual([DECLINED]);
    expect(instance.entityCount).toBe(0);
  });

  it("keeps the worker's variables, and sets none by itself", () => {
    const instance = new OperatedInstance([model(PAY, 'out.text="=caught error().message + code"')]);
    instance.play('throw pay DECLINED "ü\\ {"code":"!"}');
    expect(variablesOf(instance.driver)).toEqual([
      ['code', '!'],
      ['text', '"ü\\!'],
    ]);
  });

  it('reads the error of an end event two calls below', () => {
    const instance = new OperatedInstance([
      model('pay: callActivity calls=q'),
      'process q\n s: startEvent\n call: callActivity calls=r\n g: s -> call',
      `process r\n s: startEvent\n failed: endEvent error='="E" + "1"'\n g: s -> failed`,
    ]);
    expect(errorsOf(instance)).toEqual([{ code: 'E1', message: '', elementId: 'failed' }]);
  });

  it('keeps the error while listeners delay the termination and the completion', () => {
    const instance = new OperatedInstance([
      model('pay: callActivity calls=q', `${READS} listeners=end:audit`),
      'process q listeners=cancel:tidy\n s: startEvent\n charge: serviceTask type=charge\n g: s -> charge',
    ]);
    instance.play('throw charge DECLINED expired');
    expect(instance.jobs).toEqual(['tidy']);
    instance.play('complete q', 'complete caught');
    expect(errorsOf(instance)).toEqual([{ ...DECLINED, elementId: 'charge' }]);
    expect(instance.entityCount).toBe(0);
  });

  it('keeps the error over an incident, a migration and a restart', () => {
    const failing = model(PAY, 'out.error="=assert(caught error(), false)"');
    const instance = new OperatedInstance([failing, model(PAY, READS, 'q')]);
    instance.play('throw pay DECLINED expired', 'resolve');
    expect(instance.migrateTo('q').kind).toBe('accepted');
    instance.driver.restart();
    expect(errorsOf(instance.play('resolve'))).toEqual([DECLINED]);
  });

  it('gives each run of a sub-process its own error', () => {
    const instance = new OperatedInstance([
      `process p
      begin: startEvent
      each: subProcess loop.inputCollection="=[1, 2]" {
        ${model(PAY, 'out.error="=assert(caught error().code, ready = true)"').replace('process p', '')}
      }
      f0: begin -> each`,
    ]);
    const { driver } = instance;
    for (const [index, [key]] of [...driver.state.jobs.entries()].entries())
      driver.send('JOB', 'THROW_ERROR', key, { errorCode: 'AB'[index] });
    instance.play('set p {"ready":true}');
    for (const { key } of instance.events('INCIDENT', 'CREATED')) driver.send('INCIDENT', 'RESOLVE', key, {});
    expect(errorsOf(instance).sort()).toEqual(['A', 'B']);
  });

  it('stores nothing unless it calls the function', () => {
    const instance = new OperatedInstance([model(PAY, `out.note='="caught error()"'`)]).play('throw pay E');
    expect(instance.events('PROCESS_EVENT', 'TRIGGERING').map(({ value }) => value.caughtError)).toEqual([
      '{}',
    ]);
  });
});
