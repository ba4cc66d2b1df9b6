// Creates waiting instances, and checks later that the state and the history still have the acknowledged ones.
import { randomBytes } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { connect, repeat } from '../harness/workload.mjs';

/** A large instance has 1 MB in 20 variables. Input mappings derive 19 of them, so the log has most of the data only once. */
const [VARIABLES, VARIABLE_BYTES] = [20, 50_000];
const IN_FLIGHT = { large: 4, small: 256 };
/** Of a larger fill, an evenly spread sample of this size is checked. All instances of the light load are checked. */
const MAX_CHECKED = 3000;
const LOAD_PAUSE_MS = 200;
const RETRIED = ['RESOURCE_EXHAUSTED', 'UNAVAILABLE', 'DEADLINE_EXCEEDED', 'ABORTED'];

const INPUTS = Array.from(
  { length: VARIABLES - 1 },
  (_, index) => `<zeebe:input source="=data + &quot;${index}&quot;" target="copy${index}" />`,
);
const processOf = (id, extensions) => `<process id="${id}" isExecutable="true">
  <startEvent id="${id}Start" />
  <serviceTask id="${id}Task"><extensionElements><zeebe:taskDefinition type="never" />${extensions}</extensionElements></serviceTask>
  <sequenceFlow id="${id}Flow" sourceRef="${id}Start" targetRef="${id}Task" />
</process>`;
const MODELS = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="http://grevy.test">
  ${processOf('small', '')}${processOf('large', `<zeebe:ioMapping>${INPUTS.join('')}</zeebe:ioMapping>`)}
</definitions>`;

async function retrying(call) {
  for (; ; await pause(LOAD_PAUSE_MS)) {
    try {
      return await call();
    } catch (error) {
      if (!RETRIED.includes(error.code)) throw error;
    }
  }
}

export class CheckedInstances {
  #acknowledged = [];
  #countInBackup = 0;
  #gateway;
  #client;

  constructor(gateway) {
    this.#gateway = gateway;
    this.#client = connect(gateway);
  }

  deploy() {
    const resources = [{ name: 'data.bpmn', content: Buffer.from(MODELS) }];
    return retrying(() => this.#client.deployResource({ resources }));
  }

  create(bpmnProcessId, count) {
    return repeat(count, IN_FLIGHT[bpmnProcessId], async (index) => {
      const data = randomBytes(bpmnProcessId === 'large' ? 0.75 * VARIABLE_BYTES : 24).toString('base64');
      const request = { bpmnProcessId, variables: JSON.stringify({ data }) };
      const { processInstanceKey: key } = await retrying(() => this.#client.createProcessInstance(request));
      if (index % Math.ceil(count / MAX_CHECKED) === 0)
        this.#acknowledged.push({ key, prefix: data.slice(0, 32) });
    });
  }

  /** Runs a step under the light load. */
  async during(step) {
    let isRunning = true;
    const load = async () => {
      for (; isRunning; await pause(LOAD_PAUSE_MS)) await this.create('small', 1);
    };
    await Promise.all([load(), step().finally(() => (isRunning = false))]);
  }

  markBackup() {
    this.#countInBackup = this.#acknowledged.length;
  }

  async returnToBackup(gateway) {
    await this.close();
    this.#acknowledged.length = this.#countInBackup;
    this.#gateway = gateway;
    this.#client = connect(gateway);
  }

  async countMissing() {
    const missing = { checked: this.#acknowledged.length, state: 0, history: 0 };
    await repeat(missing.checked, 16, async (index) => {
      const { key, prefix } = this.#acknowledged[index];
      await retrying(() =>
        this.#client.setVariables({ elementInstanceKey: key, variables: '{"checked":true}' }),
      ).catch((error) => {
        if (error.code !== 'NOT_FOUND') throw error;
        missing.state += 1;
      });
      const filter = { processInstanceKey: key, name: 'data' };
      const { items } = await this.rest('POST', '/variables/search', { filter });
      if (!items[0]?.value.includes(prefix)) missing.history += 1;
    });
    return missing;
  }

  async rest(method, path, body) {
    const request = { method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
    for (; ; await pause(LOAD_PAUSE_MS)) {
      const response = await fetch(`http://${this.#gateway.restAddress}/v2${path}`, request);
      const text = await response.text();
      if (response.ok) return JSON.parse(text);
      if (response.status !== 503) throw new Error(`${method} ${path} has failed: ${text}`);
    }
  }

  close() {
    return this.#client.close();
  }
}
