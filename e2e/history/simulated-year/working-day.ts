// One day of work with the features that store something. Every name that a caller can choose is new on each day.
import { contactForm } from '@grevy/test-support/models/contact-form';
import { discountDecision } from '@grevy/test-support/models/discount-decision';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deadlines, oneStepProcess, STEPS } from '@grevy/test-support/server/alerted-processes';
import { type Api, formOf } from './api.js';

export const PARTITIONS = 3;

const ENDLESS = `process endless
  start: startEvent
  poll: serviceTask type=poll in.local="=token" listeners=end:polled
  check: userTask native=true
  decide: businessRuleTask decision=lasting result=discount
  call: callActivity calls=child
  tick: intermediateCatchEvent onMessage=tick correlationKey="=id"
  pause: intermediateCatchEvent timeDuration=PT1H
  flaky: serviceTask type=flaky
  f1: start -> poll
  f2: poll -> check
  f3: check -> decide
  f4: decide -> call
  f5: call -> tick
  f6: tick -> pause
  f7: pause -> poll
  f8: start -> flaky
process child
  begin: startEvent
  inner: callActivity calls=grandchild
  f9: begin -> inner
process grandchild
  only: startEvent`;

const orderOf = (day: string) => `process order versionTag=${day}
  start: startEvent
  pack: serviceTask type=pack-${day} jobPriority=5
  undo: boundaryEvent attachedTo=pack compensatedBy=unpack
  unpack: serviceTask type=unpack forCompensation=true
  decide: businessRuleTask decision=discount result=discount_${day}
  call: callActivity calls=child
  review: userTask native=true formId=contact candidateGroups=${day} taskListeners=completing:listen-${day}
  paid: intermediateCatchEvent onMessage=paid-${day} correlationKey="=id"
  shipped: intermediateCatchEvent signal=shipped-${day}
  cleared: intermediateCatchEvent condition="=isCleared = true"
  late: intermediateCatchEvent timeDuration=P400D
  each: serviceTask type="=item" loop.inputCollection="=items" loop.inputElement=item
  tools: adHocSubProcess activeElements='=["tool"]' {
    tool: task
  }
  f1: start -> pack
  f2: pack -> decide
  f3: decide -> call
  ${['review', 'paid', 'shipped', 'cleared', 'late', 'each', 'tools'].map((id) => `to_${id}: start -> ${id}`).join('\n')}
process trial-${day}
  byMessage: startEvent onMessage=trial-${day}
  bySignal: startEvent signal=shipped-${day}
  byTimer: startEvent timeCycle=R/P400D`;

const LIMITS = { maxActive: 2, rate: { activations: 100, periodMs: 60_000 } };

/** @returns the key of an instance that loops for the whole year */
export async function startEndlessInstance(api: Api): Promise<string> {
  await api.deploy({ 'endless.bpmn': modelToXml(ENDLESS), 'lasting.dmn': discountDecision('lasting') });
  await api.deploy({ 'neglected.bpmn': oneStepProcess('neglected', STEPS.job, deadlines('PT1H')) });
  const variables = { id: 'endless', total: 1, token: 'the-first-token', copy: 'of the-first-token' };
  return (await api.post('/process-instances', { processDefinitionId: 'endless', variables }))
    .processInstanceKey;
}

export class Office {
  #neglectedKey: string | undefined;

  constructor(
    private readonly api: Api,
    private readonly endlessKey: string,
    private readonly jobTypesPerDay: number,
  ) {}

  async work(number: number): Promise<void> {
    const day = `d${1000 + number}`;
    await Promise.all([
      this.#loop(day),
      this.#orders(day),
      this.#neglect(day),
      this.#administer(day, number % 7 === 0),
    ]);
  }

  /** No worker takes this job, so an alert fires, and clears on the next day. */
  async #neglect(day: string): Promise<void> {
    if (this.#neglectedKey) await this.api.post(`/process-instances/${this.#neglectedKey}/cancellation`, {});
    const request = { processDefinitionId: 'neglected', variables: { type: `neglected-${day}` } };
    this.#neglectedKey = (await this.api.post('/process-instances', request)).processInstanceKey;
  }

  async #loop(day: string): Promise<void> {
    const processInstanceKey = this.endlessKey;
    const scan = await this.api.upload(day);
    await this.api.call('PUT', '/grevy/job-policies', { jobType: 'poll', ...LIMITS });
    await this.#complete('poll', day, { token: `${day}-token`, large: day.repeat(2_000), scan });
    await this.#complete('polled', day);
    await this.#completeTask(processInstanceKey, day);
    await this.api.post('/messages/correlation', { name: 'tick', correlationKey: 'endless' });
    const { jobKey } = await this.#activate('flaky', day);
    await this.api.post(`/jobs/${jobKey}/failure`, { retries: 0, errorMessage: `Failed on ${day}` });
    await this.api.call('PATCH', `/jobs/${jobKey}`, { changeset: { retries: 1 } });
    await this.#resolve(processInstanceKey);
    await this.api.post(`/jobs/${jobKey}/error`, { errorCode: day });
    await this.#resolve(processInstanceKey);
    await this.api.call('GET', `/grevy/process-instances/${processInstanceKey}/history`);
  }

  async #orders(day: string): Promise<void> {
    const deployed = await this.api.deploy({
      'order.bpmn': modelToXml(orderOf(day)),
      'discount.dmn': discountDecision('discount').replace('Discounts', day),
      'contact.form': contactForm('contact').replace('E-mail', day),
      'script.rpa': JSON.stringify({ id: 'script', script: day }),
    });
    const { processDefinitionKey } = deployed.find((each) => each.processDefinitionId === 'order');
    const items = Array.from({ length: this.jobTypesPerDay }, (_, index) => `item-${day}-${index}`);
    const order = async (index: number) => {
      const id = `${day}-${index}`;
      const variables = { id, items, total: 200, [day]: 1, scan: await this.api.upload(id) };
      const { processInstanceKey: key } = await this.api.post('/process-instances', {
        processDefinitionKey,
        variables,
        tags: [day],
      });
      await this.api.post(`/process-instances/${key}/business-id-assignment`, { businessId: id });
      await this.#complete(`pack-${day}`, day, { [`packed_${day}`]: true });
      await Promise.all([this.#completeTask(key, day), this.#complete(`listen-${day}`, day)]);
      await this.api.post('/messages/correlation', {
        name: `paid-${day}`,
        correlationKey: id,
        variables: { isPaid: true },
      });
      await this.api.call('PUT', `/element-instances/${key}/variables`, { variables: { isCleared: true } });
      return key;
    };
    await this.api.call('PUT', '/grevy/job-policies', { jobType: `pack-${day}`, ...LIMITS });
    const [first, second] = await Promise.all(Array.from({ length: PARTITIONS }, (_, index) => order(index)));
    for (const change of ['pause', 'deletion'])
      await this.api.post(`/grevy/job-policies/${change}`, { jobType: `pack-${day}` });
    await this.api.post(`/grevy/process-instances/${first}/migration`, {
      targetProcessDefinitionKey: processDefinitionKey,
    });
    await this.api.post(`/process-instances/${first}/modification`, {
      activateInstructions: [{ elementId: 'late' }],
    });
    for (const change of ['suspension', 'resumption', 'cancellation', 'deletion'])
      await this.api.post(`/process-instances/${second}/${change}`, {});
    await this.api.post('/signals/broadcast', { signalName: `shipped-${day}` });
    for (const name of [`trial-${day}`, `unheard-${day}`])
      await this.api.post('/messages/publication', {
        name,
        correlationKey: day,
        messageId: day,
        businessId: day,
        timeToLive: 60_000,
      });
    await this.api.post('/decision-definitions/evaluation', {
      decisionDefinitionId: 'discount',
      variables: { total: 1 },
    });
    await this.api.post('/expression/evaluation', { expression: `=matches("a", "${day}")` });

    // The order drains and keeps its history. The other process and the decisions are deleted with theirs.
    for (const each of deployed.filter(({ decisionDefinitionKey }) => !decisionDefinitionKey)) {
      const key =
        each.processDefinitionKey ?? each.decisionRequirementsKey ?? each.formKey ?? each.resourceKey;
      const deleteHistory =
        each.processDefinitionId === `trial-${day}` || key === each.decisionRequirementsKey;
      await this.api.post(`/resources/${key}/deletion`, { deleteHistory });
    }
    await this.api.post('/process-instances/cancellation', { filter: { processDefinitionKey } });
    await this.api.first('/process-definitions/search', {
      filter: { processDefinitionKey, state: 'DELETED' },
    });
    await this.api.post(`/grevy/process-instances/${first}/erasure`, {});
  }

  async #administer(day: string, hasNewUser: boolean): Promise<void> {
    const created = {
      // Hashing a password costs as much as the rest of the day.
      ...(hasNewUser && { '/users': { username: day, password: `password of ${day}` } }),
      '/groups': { groupId: day },
      '/roles': { roleId: day },
      '/tenants': { tenantId: day },
      '/cluster-variables/global': { value: 1, metadata: { day } },
    };
    for (const [path, body] of Object.entries(created)) await this.api.post(path, { ...body, name: day });
    for (const owner of ['groups', 'roles', 'tenants'])
      await this.api.call('PUT', `/${owner}/${day}/clients/${day}`);
    await this.api.post('/grevy/ready-roles', {
      role: 'clerk',
      ownerType: 'GROUP',
      ownerId: day,
      processes: ['order'],
    });
    await this.api.post('/global-task-listeners', { id: day, type: day, eventTypes: ['updating'] });
    await this.api.post(`/documents?documentId=${day}`, formOf('file', { 'note.txt': day }));
    for (const path of [...Object.keys(created), '/global-task-listeners', '/documents'])
      await this.api.call('DELETE', `${path}/${day}`);
  }

  #activate(type: string, worker: string, withLease = false) {
    return this.api.first('/jobs/activation', {
      type,
      worker,
      withLease,
      timeout: 600_000,
      maxJobsToActivate: 1,
      requestTimeout: 5_000,
    });
  }

  async #complete(type: string, worker: string, variables?: object): Promise<void> {
    const { jobKey, jobLeaseToken } = await this.#activate(type, worker, true);
    await this.api.post(`/jobs/${jobKey}/completion`, { variables, jobLeaseToken });
  }

  async #completeTask(processInstanceKey: string, assignee: string): Promise<void> {
    const { userTaskKey } = await this.api.first('/user-tasks/search', {
      filter: { processInstanceKey, state: 'CREATED' },
    });
    await this.api.post(`/user-tasks/${userTaskKey}/assignment`, { assignee });
    await this.api.post(`/user-tasks/${userTaskKey}/completion`, { variables: { email: assignee } });
  }

  async #resolve(processInstanceKey: string): Promise<void> {
    const { incidentKey } = await this.api.first('/incidents/search', {
      filter: { processInstanceKey, state: 'ACTIVE' },
    });
    await this.api.post(`/incidents/${incidentKey}/resolution`, {});
    await this.api.first('/incidents/search', { filter: { incidentKey, state: 'RESOLVED' } });
  }
}
