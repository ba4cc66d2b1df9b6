// An instance of the process `p` whose variables a test edits or corrects, and short forms of the reports on that.
import { DEFAULT_TENANT_ID, VALUE_TYPES } from '@grevy/protocol';
import { formatVariablePath } from '@grevy/protocol/variable-path';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { expect } from 'vitest';
import { queryVariableChange } from '../../src/commands/variable-document/query.js';
import { visibleVariables } from '../../src/state/variable-scopes.js';

export const IBAN = 'in.account="=customer.iban"';
export const LOOP = 'loop.inputCollection="=items" loop.inputElement=item';
export const PRICE = `${LOOP} in.price="=item.price"`;
export const UNSET = Symbol('unset');
export const CASE = {
  customer: { name: 'Ann', iban: 'old' },
  items: [{ price: 10 }, { price: 20 }],
  coupon: 'A',
};
export const NEW = { 'customer.iban': 'new' };

export const task = (attributes = '') =>
  `start: startEvent\n pay: serviceTask type=pay ${attributes}\n f: start -> pay`;
export const inSubProcess = (attributes: string, inner = task()) =>
  `begin: startEvent\n sub: subProcess ${attributes} {\n${inner}\n}\n g: begin -> sub`;
export const called = (attributes: string, inner = task()) =>
  `begin: startEvent\n call: callActivity calls=child ${attributes}\n g: begin -> call\nprocess child\n${inner}`;

export class Scene extends InstanceScene {
  readonly key;

  constructor(body: string, variables: object | string = CASE, platform = '8.9.0', options = {}) {
    super([`process p platform=${platform}\n${body}`], { environment: { random: Math.random }, ...options });
    const json = typeof variables === 'string' ? variables : JSON.stringify(variables);
    this.key = this.create('p', json).record.value.processInstanceKey;
  }

  fail(variables = {}) {
    for (const { key } of this.rows('jobs'))
      this.send('JOB', 'FAIL', key, { retries: 0, variables: JSON.stringify(variables) });
    return this;
  }

  finish(variables = {}) {
    this.send('JOB', 'COMPLETE', this.rows('jobs')[0].key, { variables: JSON.stringify(variables) });
    return this;
  }

  /** The next commands come from a user who may update only the instances of these processes. */
  asOperatorOf(resourceIds: string[], limits = {}) {
    const grants = { PROCESS_DEFINITION: { UPDATE_PROCESS_INSTANCE: { resourceIds, properties: [] } } };
    const permissions = { kind: 'granted', grants, groups: [], ...limits };
    this.sender = { kind: 'user', name: 'ann', permissions };
    return this;
  }

  /** The key of the last element instance with this ID. */
  keyOf(id: string) {
    return this.rows('elementInstances').findLast(({ elementId }) => elementId === id).key;
  }

  correct(edits: object, fields = {}) {
    const [key, ...otherIncidentKeys] = this.rows('incidents').map((incident) => incident.key);
    return this.#change('CORRECT', key, edits, { scopeKey: -1, otherIncidentKeys, ...fields });
  }

  edit(edits: object, fields = {}) {
    return this.#change('UPDATE', -1, edits, { scopeKey: this.key, ...fields });
  }

  retry(edits: object, fields = {}) {
    expect(this.correct(edits, fields).reason).toBeUndefined();
    for (const { key, jobKey } of this.rows('incidents')) {
      if (jobKey > 0) this.send('JOB', 'UPDATE_RETRIES', jobKey, { retries: 1 });
      this.send('INCIDENT', 'RESOLVE', key, {});
    }
    expect(this.rows('incidents')).toEqual([]);
    return this;
  }

  /** Sends a dry run first, which must change nothing and have the same outcome. */
  #change(intent, key, byPath: object, fields: object) {
    const edits = Object.entries(byPath).map(([path, value]) => ({
      comparesOnly: false,
      path,
      expected: '',
      scopeKey: -1,
      value: value === UNSET ? '' : JSON.stringify(value),
    }));
    const input = { edits, reportsResult: true, ...fields };
    const request = {
      key,
      value: VALUE_TYPES.VARIABLE_DOCUMENT.value.create(input),
      authorizedTenants: [DEFAULT_TENANT_ID],
      sender: this.sender,
    };
    const [state, from] = [this.state.tables.dump(), this.records.length];
    const preview = queryVariableChange(this.engine, request, {
      requestId: 1,
      position: from + 1,
      nowMs: this.now,
    });
    expect(this.state.tables.dump()).toEqual(state);
    const response = this.send('VARIABLE_DOCUMENT', intent, key, input);
    this.assertReplays();
    const { reason, record } = response ?? preview;
    expect([preview.reason, preview.record?.value.report]).toEqual([reason, record?.value.report]);
    if (reason === undefined) return JSON.parse(record.value.report);
    expect(this.state.tables.dump()).toEqual(state);
    return { reason: reason.startsWith('{') ? JSON.parse(reason) : reason };
  }

  get inputs() {
    return this.rows('jobs').map((job) => JSON.parse(visibleVariables(this.state, job.elementInstanceKey)));
  }

  get case() {
    return JSON.parse(visibleVariables(this.state, this.key));
  }
}

/** An edit in the form of the command, for the fields that the short form lacks. */
export const editOf = (path: string, value: string, fields = {}) => ({
  path,
  value,
  expected: '',
  scopeKey: -1,
  comparesOnly: false,
  ...fields,
});

export const keptIn = ({ kept }) =>
  kept
    .filter(({ changedCount }) => changedCount > 0)
    .map(({ kind, name, elementId }) => `${kind} ${name} ${elementId}`);
export const fieldsIn = ({ steps, variables }) =>
  steps
    .at(-1)
    .fields.map(
      ({ variable, path }) =>
        `${variables[variable].elementId} ${formatVariablePath([variables[variable].name, ...path])}`,
    );
