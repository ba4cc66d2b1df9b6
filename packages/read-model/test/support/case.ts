// One instance of a short process, what workers and people do to it, and its events.
import { sentenceOf } from '@grevy/api/instance-events';
import { FULL_ACCESS, keyFromText, NO_KEY } from '@grevy/protocol';
import { Scenario } from '@grevy/test-support/read-model/scenario';
import { expect } from 'vitest';

export const JOB = 'serviceTask type=pay';
export const RECEIVE = 'receiveTask message=paid correlationKey="=1"';
export const WAIT = 'serviceTask type=wait';

/** The steps `a`, `b` and so on follow each other. Further lines may follow the definition of a step, behind a semicolon. */
export function modelOf(steps: readonly string[]): string {
  const ids = ['start', ...'abcd'];
  const lines = steps.map((step, n) => `f${n}: ${ids[n]} -> ${ids[n + 1]}; ${ids[n + 1]}: ${step}`);
  return ['process p', 'start: startEvent', ...lines].join(';').replaceAll(';', '\n');
}

export const lineOf = (event) =>
  [sentenceOf(event).join(''), ...event.variables.map(({ name, value }) => `${name}=${value}`)].join(' | ');

export class Case extends Scenario {
  key: string;

  constructor(steps: readonly string[], variables = {}) {
    super();
    this.deploy(modelOf(steps));
    this.key = this.create('p', JSON.stringify(variables));
  }

  send(valueType: string, intent: string, key: number, value = {}, sender?: string): this {
    this.engine.advance(1);
    this.engine.sender = sender === undefined ? undefined : { kind: 'user', name: sender };
    const { variables = {} } = value;
    const response = this.engine.send(valueType, intent, key, {
      ...value,
      variables: JSON.stringify(variables),
    });
    expect(response?.reason).toBeUndefined();
    this.engine.sender = undefined;
    return this;
  }

  work(intent: string, value = {}): this {
    return this.send('JOB', intent, this.activate('pay'), value);
  }

  set(variables: object): this {
    return this.send(
      'VARIABLE_DOCUMENT',
      'UPDATE',
      NO_KEY,
      { scopeKey: keyFromText(this.key), variables },
      'ada',
    );
  }

  publish(value = {}): this {
    return this.send(
      'MESSAGE',
      'PUBLISH',
      NO_KEY,
      { name: 'paid', correlationKey: '1', timeToLive: 0, ...value },
      'bo',
    );
  }

  /** Sends a command about the whole instance. */
  command(valueType: string, intent: string, value = {}, sender = 'ada'): this {
    const key = keyFromText(this.key);
    return this.send(valueType, intent, key, { processInstanceKey: key, ...value }, sender);
  }

  /** Deploys a model, and gives the plan of a migration to its process. */
  planFor(model: string) {
    this.deploy(model);
    const { value } = this.engine.records.findLast(({ valueType }) => valueType === 'PROCESS');
    return { targetProcessDefinitionKey: value.processDefinitionKey, mapsEqualIds: true };
  }

  /** Runs SQL on the written history, to make it look like an older or an incomplete one. */
  edit(sql: string): this {
    this.catchUp();
    this.database.exec(sql);
    return this;
  }

  page(query = {}, access = FULL_ACCESS) {
    const { key: processInstanceKey, engine } = this;
    const latest = { processInstanceKey, limit: 100, allSteps: false, nowMs: engine.now + 1 };
    return this.ask('instance-events', { ...latest, ...query }, access);
  }

  /** The events after the start, each with its values. */
  lines(allSteps = false): readonly string[] {
    return this.page({ allSteps }).items.slice(1).map(lineOf);
  }
}
