// Version 10 of the Python client `camunda-orchestration-sdk`, unmodified. It is made for Camunda 8.10, and throws if a response
// lacks a property of that version. Its source distribution has no tests, so every operation is called here, with data in its response.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { contractOf } from '@grevy/test-support/clients/client-contract';
import { DriverProcess } from '@grevy/test-support/clients/driver-process';
import { discountDecision } from '@grevy/test-support/models/discount-decision';
import { pythonRest10Driver } from '@grevy/test-support/clients/toolchains';
import { startServer } from '@grevy/test-support/server/running-server';

const program = await pythonRest10Driver();

const FILES = {
  'work.bpmn': modelToXml(`
    process work versionTag=stable
      start: startEvent
      task: serviceTask type=work
      f1: start -> task`),
  'leased.bpmn': modelToXml(`
    process leased
      start: startEvent
      task: serviceTask type=leased
      f1: start -> task`),
  'order.bpmn': modelToXml(`
    process order
      start: startEvent formId=details
      rate: businessRuleTask decision=discount result=discount
      review: userTask native=true formId=details dueDate=2030-01-02T03:04:05Z
      charge: serviceTask type=charge
      paid: intermediateCatchEvent onMessage=paid correlationKey="=id"
      late: intermediateCatchEvent timeDuration=P1D
      closed: intermediateCatchEvent signal=closed
      large: intermediateCatchEvent condition="=total > 1000"
      extras: adHocSubProcess {
        wrap: userTask native=true
      }
      call: callActivity calls=work
      f1: start -> rate
      f2: start -> review
      f3: start -> charge
      f4: start -> paid
      f5: start -> late
      f6: start -> closed
      f7: start -> large
      f8: start -> extras
      f9: start -> call`).replace('id="order"', '$& name="Order"'),
  'events.bpmn': modelToXml(`
    process events
      ordered: startEvent onMessage=ordered
      urgent: startEvent condition="=isUrgent"`),
  'discount.dmn': discountDecision('discount'),
  'details.form': JSON.stringify({ id: 'details', type: 'default', components: [] }),
  'robot.rpa': JSON.stringify({ id: 'robot', script: '' }),
};

const PERIOD = { from: '2020-01-01T00:00:00+00:00', to: '2100-01-01T00:00:00+00:00' };

describe.skipIf(program === undefined)('version 10 of the Python client', () => {
  let server, client, deployments, order;
  let secrets: string;
  const called = new Set<string>();

  /** Strings are parameters of the path, and an object is the body. */
  async function call(name: string, ...given) {
    const args = given.filter((each) => typeof each === 'string');
    const [data, options] = given.slice(args.length);
    const { result } = await client.call(name, { args, data, options });
    called.add(name);
    return result;
  }

  /** The items of a response. An empty list would show nothing about their properties. */
  async function items(name: string, ...given) {
    let found;
    await expect
      .poll(async () => (found = (await call(name, ...given)).items), { message: name })
      .not.toEqual([]);
    return found;
  }

  const deployed = (kind: string, matches = (_) => true) =>
    deployments.map((each) => each[kind]).find((each) => each !== null && matches(each));
  const definitionKeyOf = (id: string) =>
    deployed('processDefinition', (each) => each.processDefinitionId === id).processDefinitionKey;
  const start = async (processDefinitionId: string, more = {}) =>
    (await call('create_process_instance', { processDefinitionId, ...more })).processInstanceKey;
  const activate = async (type: string) =>
    (await call('activate_jobs', { type, worker: 'python', timeout: 60_000, maxJobsToActivate: 1 })).jobs[0];
  const ofOrder = (filter = {}) => ({ filter: { processInstanceKey: order, ...filter } });

  beforeAll(async () => {
    secrets = mkdtempSync(join(tmpdir(), 'grevy-secrets-'));
    writeFileSync(join(secrets, 'TOKEN'), 'a secret');
    server = await startServer(['--ephemeral', '--controlled-clock'], {
      CAMUNDA_SECRETS_STORES_FILE_DEFAULT_PATH: secrets,
      GREVY_SECRETS_ALLOWUNPROTECTEDAPI: 'true',
    });
    client = await DriverProcess.start(program, `http://${server.restAddress}/v2`);
    ({ deployments } = await call('create_deployment', { files: FILES }));
  });
  afterAll(async () => {
    await client?.close();
    await server?.stop();
    rmSync(secrets, { recursive: true });
  });

  it('runs its worker, whose jobs have the business id of their instance', async () => {
    const request = { jobType: 'work', processDefinitionId: 'work', businessIds: ['A-1', null, 'A-3'] };
    const { result } = await client.call('work', request);
    expect(result.map(({ variables }) => variables.seen)).toEqual([
      ['A-1', 0, 'default'],
      [null, 0, 'default'],
      ['A-3', 0, 'default'],
    ]);
  });

  it('reads what the server says about itself', async () => {
    expect(await call('get_topology')).toMatchObject({
      gatewayVersion: '8.10.0',
      brokers: [{ brokerId: '0', partitions: [{ state: 'active' }] }],
    });
    expect(await call('get_system_configuration')).toMatchObject({
      components: { active: ['operate', 'tasklist', 'admin'] },
    });
    for (const name of ['get_status', 'get_license', 'get_authentication']) await call(name);
    expect(await call('search_own_authorizations')).toMatchObject({ authorizationsEnabled: false });
    const options = { start_time: PERIOD.from, end_time: PERIOD.to, with_tenants: true };
    expect(await call('get_usage_metrics', undefined, options)).toMatchObject({ processInstances: 3 });
  });

  it('reads what is deployed', async () => {
    const key = definitionKeyOf('order');
    await items('search_process_definitions');
    for (const name of ['get_process_definition', 'get_process_definition_xml']) await call(name, key);
    expect(await call('get_start_process_form', key)).toMatchObject({ formId: 'details' });
    const [{ decisionDefinitionKey }] = await items('search_decision_definitions');
    for (const end of ['', '_xml']) await call(`get_decision_definition${end}`, decisionDefinitionKey);
    const [{ decisionRequirementsKey }] = await items('search_decision_requirements');
    for (const end of ['', '_xml']) await call(`get_decision_requirements${end}`, decisionRequirementsKey);
    const { resourceKey } = deployed('resource');
    await call('get_resource', resourceKey);
    expect(await items('search_resources', { filter: { resourceId: { $like: 'rob*' } } })).toMatchObject([
      { resourceKey },
    ]);
    expect(await call('get_resource_content_binary', resourceKey)).toBe(FILES['robot.rpa']);
    expect(await call('get_form_by_key', deployed('form').formKey)).toMatchObject({ formId: 'details' });
    expect(await call('get_resource_content', resourceKey)).toMatchObject({ id: 'robot' });
    await call('delete_resource', resourceKey, {});
  });

  it('reads an instance and its parts', async () => {
    order = await start('order', { businessId: 'B-1', tags: ['web'], variables: { id: 'o-1', total: 200 } });
    const [instance] = await items('search_process_instances', ofOrder());
    expect(await call('get_process_instance', order)).toEqual({ ...instance, suspendedDate: null });
    const [child] = await items('search_process_instances', { filter: { parentProcessInstanceKey: order } });
    expect(await call('get_process_instance_call_hierarchy', child.processInstanceKey)).toHaveLength(2);
    for (const end of ['sequence_flows', 'statistics', 'wait_state_statistics']) {
      await items(`get_process_instance_${end}`, order);
    }
    const waiting = await items('search_element_instance_wait_states', ofOrder());
    expect(new Set(waiting.map(({ details }) => details.waitStateType)).size).toBe(6);
    const [{ elementInstanceKey }] = await items(
      'search_element_instances',
      ofOrder({ elementId: 'extras' }),
    );
    await call('get_element_instance', elementInstanceKey);
    await call('create_element_instance_variables', elementInstanceKey, { variables: { paper: 'red' } });
    await call('activate_ad_hoc_sub_process_activities', elementInstanceKey, {
      elements: [{ elementId: 'wrap' }],
    });
    await call('get_variable', (await items('search_variables', ofOrder()))[0].variableKey);
    expect(await items('search_process_definition_variable_names', definitionKeyOf('order'))).toContainEqual({
      name: 'total',
    });
    const evaluation = { expression: '=[total, camunda.secrets.TOKEN]', scope_key: order };
    expect(await call('evaluate_expression', evaluation)).toMatchObject({
      result: [200, 'camunda.secrets.TOKEN'],
      referencedSecrets: [{ secretName: 'TOKEN' }],
    });
    await items('get_process_definition_statistics', definitionKeyOf('order'));
    await items('get_process_definition_instance_statistics');
    await items('get_process_definition_instance_version_statistics', {
      filter: { processDefinitionId: 'order' },
    });
  });

  it('works on a user task', async () => {
    const [{ userTaskKey: key }] = await items(
      'search_user_tasks',
      ofOrder({ $or: [{ elementId: 'review' }, { assignee: 'nobody' }] }),
    );
    await call('assign_user_task', key, { assignee: 'ann' });
    await call('update_user_task', key, { changeset: { priority: 80 } });
    await call('unassign_user_task', key);
    await call('get_user_task_form', key);
    for (const end of ['variables', 'effective_variables', 'audit_logs'])
      await items(`search_user_task_${end}`, key);
    await call('complete_user_task', key);
    expect(await call('get_user_task', key)).toMatchObject({ state: 'COMPLETED', businessId: 'B-1' });
  });

  it('works on jobs and their incidents', async () => {
    const { jobKey, elementInstanceKey } = await activate('charge');
    await call('fail_job', jobKey, { retries: 0, errorMessage: 'No card' });
    const [{ incidentKey }] = await items('search_incidents', ofOrder());
    await call('get_incident', incidentKey);
    await items('search_process_instance_incidents', order);
    await items('search_element_instance_incidents', elementInstanceKey, {});
    const [{ errorHashCode }] = await items('get_process_instance_statistics_by_error');
    await items('get_process_instance_statistics_by_definition', { filter: { errorHashCode } });
    expect(await items('search_jobs', ofOrder())).toMatchObject([{ businessId: 'B-1', priority: 0 }]);
    await call('get_global_job_statistics', undefined, { from_: PERIOD.from, to: PERIOD.to });
    for (const kind of ['type', 'worker', 'error', 'time_series']) {
      await items(`get_job_${kind}_statistics`, { filter: { ...PERIOD, jobType: 'charge' } });
    }
    await call('update_job', jobKey, { changeset: { retries: 1 } });
    await call('resolve_incident', incidentKey);
    await call('complete_job', (await activate('charge')).jobKey, { variables: { charged: true } });
    await call('throw_job_error', (await activate('work')).jobKey, { errorCode: 'UNCAUGHT' });
    await call('resolve_process_instance_incidents', order);
  });

  it('sends messages, signals and conditions', async () => {
    expect(await items('search_message_subscriptions', { sort: [{ field: 'messageName' }] })).toMatchObject([
      { messageSubscriptionType: 'START_EVENT', businessId: null },
      { messageSubscriptionType: 'PROCESS_EVENT', businessId: 'B-1', processDefinitionName: 'Order' },
    ]);
    await items('get_process_definition_message_subscription_statistics');
    await call('publish_message', { name: 'ordered', correlationKey: 'o-2' });
    await call('correlate_message', { name: 'paid', correlationKey: 'o-1' });
    expect(await items('search_correlated_message_subscriptions')).toHaveLength(2);
    await call('broadcast_signal', { signalName: 'closed' });
    expect(
      (await call('evaluate_conditionals', { variables: { isUrgent: true } })).processInstances,
    ).toHaveLength(1);
  });

  it('evaluates decisions and expressions', async () => {
    const evaluate = (total) =>
      call('evaluate_decision', { decisionDefinitionId: 'discount', variables: { total } });
    const { output, decisionEvaluationKey } = await evaluate(200);
    expect(output).toBe('15');
    const found = await items('search_decision_instances');
    expect(new Set(found.map(({ businessId }) => businessId))).toEqual(new Set(['B-1', null]));
    for (const each of found) await call('get_decision_instance', each.decisionEvaluationInstanceKey);
    await call('delete_decision_instance', decisionEvaluationKey, {});
    await call('delete_decision_instances_batch_operation', { filter: { decisionDefinitionId: 'discount' } });
    expect(await call('evaluate_expression', { expression: '=1 + 1' })).toMatchObject({ result: 2 });
  });

  it('runs a worker with leases, and changes the priorities of jobs', async () => {
    const request = {
      jobType: 'leased',
      processDefinitionId: 'leased',
      businessIds: [null],
      withLease: true,
    };
    expect((await client.call('work', request)).result).toMatchObject([{ variables: { isLeased: true } }]);

    const filter = { processInstanceKey: await start('leased') };
    const [{ jobKey }] = await items('search_jobs', { filter });
    await call('update_job', jobKey, { changeset: { priority: 5 } });
    await items('search_jobs', { filter: { ...filter, priority: 5 }, sort: [{ field: 'creationTime' }] });
    await call('update_jobs_batch_operation', { filter, changeset: { priority: 9 } });
    await items('search_jobs', { filter: { ...filter, priority: { $gt: 5 } } });
  });

  it('suspends and resumes an instance, and gives it a business id', async () => {
    const key = await start('work', { processDefinitionVersionTag: 'stable' });
    const filter = { processInstanceKey: key };
    const inState = (state: string) => items('search_process_instances', { filter: { ...filter, state } });
    await call('assign_process_instance_business_id', key, { businessId: 'C-1' });
    await call('suspend_process_instance', key, {});
    expect(await inState('SUSPENDED')).toMatchObject([
      { businessId: 'C-1', suspendedDate: expect.any(String) },
    ]);
    await call('resume_process_instance', key, {});
    await call('suspend_process_instances_batch_operation', { filter });
    await inState('SUSPENDED');
    await call('resume_process_instances_batch_operation', { filter });
    await inState('ACTIVE');
  });

  it('lists and resolves secrets', async () => {
    const [known, unknown] = ['TOKEN', 'OTHER'].map((name) => `camunda.secrets.${name}`);
    expect(await call('list_secrets')).toEqual({ references: [known] });
    expect(await call('resolve_secrets', { references: [known, unknown] })).toMatchObject({
      resolved: [{ reference: known, value: 'a secret' }],
      errors: [{ reference: unknown, code: 'NOT_FOUND' }],
    });
  });

  it('changes instances, alone and in batch operations', async () => {
    const key = await start('work');
    const filter = { processInstanceKey: key };
    const move = { sourceElementId: 'task', targetElementId: 'task' };
    const { deployments: second } = await call('create_deployment', {
      files: { 'second.bpmn': FILES['work.bpmn'] },
    });
    const plan = (targetProcessDefinitionKey) => ({
      targetProcessDefinitionKey,
      mappingInstructions: [move],
    });
    await call('migrate_process_instance', key, plan(second[0].processDefinition.processDefinitionKey));
    await call('modify_process_instance', key, { activateInstructions: [{ elementId: 'task' }] });
    await call('migrate_process_instances_batch_operation', {
      filter,
      migrationPlan: plan(definitionKeyOf('work')),
    });
    await call('modify_process_instances_batch_operation', { filter, moveInstructions: [move] });
    await call('resolve_incidents_batch_operation', { filter });
    const { batchOperationKey } = await call('cancel_process_instances_batch_operation', { filter });
    await expect
      .poll(() => call('get_batch_operation', batchOperationKey))
      .toMatchObject({ state: 'COMPLETED' });
    await items('search_batch_operations');
    await items('search_batch_operation_items');
    // These have no body when they succeed, and the operation has ended.
    for (const name of ['suspend_batch_operation', 'resume_batch_operation', 'cancel_batch_operation']) {
      await expect(call(name, batchOperationKey)).rejects.toThrow('but it is COMPLETED');
      called.add(name);
    }
    await call('delete_process_instances_batch_operation', { filter });
    await call('cancel_process_instance', order, {});
    await call('delete_process_instance', order, {});
  });

  it('manages cluster variables, global listeners, documents and the clock', async () => {
    for (const [scope, ...tenant] of [['global'], ['tenant', '<default>']]) {
      await call(`create_${scope}_cluster_variable`, ...tenant, {
        name: 'limits',
        value: { days: 1 },
        metadata: { rank: 2 },
      });
      await call(`update_${scope}_cluster_variable`, ...tenant, 'limits', { value: { days: 2 } });
      expect(await call(`get_${scope}_cluster_variable`, ...tenant, 'limits')).toMatchObject({
        kind: 'JSON',
        metadata: { rank: 2 },
      });
      await items('search_cluster_variables', { filter: { metadata: { rank: { $gt: 1 } } } });
      await call(`delete_${scope}_cluster_variable`, ...tenant, 'limits');
    }
    const listener = { type: 'notify', eventTypes: ['creating'] };
    await call('create_global_task_listener', { id: 'notify', ...listener });
    await call('update_global_task_listener', 'notify', listener);
    await items('search_global_task_listeners');
    for (const verb of ['get', 'delete']) await call(`${verb}_global_task_listener`, 'notify');
    await call('create_documents', { files: { 'a.txt': 'first', 'b.txt': 'second' } });
    const { documentId, contentHash } = await call('create_document', { files: { 'c.txt': 'third' } });
    expect(await call('get_document', documentId, undefined, { content_hash: contentHash })).toBe('third');
    await call('create_document_link', documentId, {}, { content_hash: contentHash });
    await call('delete_document', documentId);
    await call('pin_clock', { timestamp: Date.now() });
    await call('reset_clock');
  });

  it('manages identities, and reads the audit log', async () => {
    const claim = { claimName: 'team', claimValue: 'sales' };
    await call('create_admin_user', { username: 'root', password: 'a long password' });
    await call('create_user', { username: 'ann', password: 'a long password' });
    await call('create_mapping_rule', { mappingRuleId: 'rule', name: 'Rule', ...claim });
    const ids = {
      user: 'ann',
      client: 'robot',
      mapping_rule: 'rule',
      group: 'sales',
      role: 'clerk',
      tenant: 'shop',
    };
    for (const kind of ['group', 'role', 'tenant'])
      await call(`create_${kind}`, { [`${kind}Id`]: ids[kind], name: 'Old' });
    const members = [
      ...['user', 'client', 'mapping_rule'].flatMap((member) =>
        ['group', 'role', 'tenant'].map((of) => [member, of]),
      ),
      ['group', 'role'],
      ['group', 'tenant'],
      ['role', 'tenant'],
    ];
    for (const [member, of] of members) {
      const [what, where] = of === 'role' ? [of, member] : [member, of];
      await call(`assign_${what}_to_${where}`, ids[of], ids[member]);
      await items(
        `search_${member === 'group' && of === 'tenant' ? 'group_id' : member}s_for_${of}`,
        ids[of],
      );
      if (member === 'group' && of === 'role') await items('search_roles_for_group', ids.group);
      await call(`unassign_${what}_from_${where}`, ids[of], ids[member]);
    }
    const grant = { ownerId: 'ann', ownerType: 'USER', resourceType: 'USER_TASK', permissionTypes: ['READ'] };
    const { authorizationKey } = await call('create_authorization', { ...grant, resourceId: '*' });
    await call('update_authorization', authorizationKey, { ...grant, resourcePropertyName: 'assignee' });
    await items('search_authorizations', { page: { limit: 1_000 } });
    for (const verb of ['get', 'delete']) await call(`${verb}_authorization`, authorizationKey);
    for (const kind of ['user', 'mapping_rule', 'group', 'role', 'tenant']) {
      await call(`update_${kind}`, ids[kind], { name: 'New', ...(kind === 'mapping_rule' && claim) });
      await items(kind === 'mapping_rule' ? 'search_mapping_rule' : `search_${kind}s`);
      expect(await call(`get_${kind}`, ids[kind])).toMatchObject({ name: 'New' });
      await call(`delete_${kind}`, ids[kind]);
    }
    await call(
      'get_audit_log',
      (await items('search_audit_logs', { page: { limit: 1_000 } }))[0].auditLogKey,
    );
  });

  it('is told what to use instead of each operation that it has not called', async () => {
    const { operations } = await contractOf(program);
    const others = Object.keys(operations).filter((name) => !called.has(name));
    const notImplemented = {
      status: 501,
      detail: expect.stringMatching(/^Grevy does not implement \S+ .*[uU]se /),
    };
    for (const name of others)
      expect((await client.call('unserved', { name })).result, name).toEqual(notImplemented);
    expect([called.size, others.length]).toEqual([198, 46]);
  });
});
