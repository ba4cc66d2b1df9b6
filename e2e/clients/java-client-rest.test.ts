// The Java client 8.10 over REST, unmodified: what a service that uses it does from the first deployment to a repair.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { DriverProcess } from '@grevy/test-support/clients/driver-process';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { contactForm } from '@grevy/test-support/models/contact-form';
import { discountDecision } from '@grevy/test-support/models/discount-decision';
import { reviewProcess } from '@grevy/test-support/models/review-process';
import { javaRestDriver } from '@grevy/test-support/clients/toolchains';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';

const program = await javaRestDriver();

interface Arguments {
  readonly key?: string;
  readonly text?: string;
  readonly file?: string;
}

describe.skipIf(program === undefined)('the Java client over REST', () => {
  let server: RunningServer;
  let client: DriverProcess;
  beforeAll(async () => {
    if (program === undefined) return;
    server = await startServer(['--ephemeral']);
    client = await DriverProcess.start(program, `http://${server.restAddress}`);
  });
  afterAll(async () => {
    await client.close();
    await server.stop();
  });

  async function call<Result>(name: string, given: Arguments = {}): Promise<Result> {
    return (await client.call(name, { ...given }))['result'] as Result;
  }
  type Instance = { readonly processInstanceKey: string };

  it('sees the cluster, and finds what it has deployed', async () => {
    expect(await call('topology')).toMatchObject({ clusterSize: 1, gatewayVersion: '8.10.0' });
    await call('deploy', { text: chargeProcess('found') });
    expect(await call('definitions', { text: 'found' })).toMatchObject([{ name: 'Charge', version: 1 }]);
  });

  it('given a job that has failed for good, then it finds the incident, repairs it and goes on', async () => {
    await call('deploy', { text: chargeProcess('repaired') });
    const { processInstanceKey: key } = await call<Instance>('start', { text: 'repaired' });
    type Job = { readonly key: string; readonly elementInstanceKey: string };
    const [job] = await call<readonly Job[]>('activateJobs', { text: 'repaired' });
    if (job === undefined) throw new Error('there is no job');
    expect(job).toMatchObject({ customHeaders: { currency: 'EUR' }, retries: 3 });
    await call('failJob', { key: job.key, text: 'no card' });
    type Incident = { readonly incidentKey: string };
    const incidents = await call<readonly Incident[]>('incidents', { key });
    expect(incidents).toMatchObject([
      { errorMessage: 'no card', errorType: 'JOB_NO_RETRIES', jobKey: job.key },
    ]);
    expect(await call('instance', { key })).toMatchObject({ state: 'ACTIVE', hasIncident: true });

    await call('setVariables', { key, text: '{"card":"new"}' });
    await call('updateRetries', { key: job.key });
    await call('resolve', { key: incidents[0]?.incidentKey ?? '' });
    expect(await call('incidents', { key })).toEqual([]);
    expect(await call('variables', { key })).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ name: 'card', value: '"new"' }),
        expect.objectContaining({ name: 'amount', value: '12' }),
      ]),
    );
    expect(await call('elements', { key })).toMatchObject([{ elementId: 'due' }, { elementId: 'charge' }]);
  });

  it('works on jobs until the process has ended', async () => {
    await call('deploy', { text: chargeProcess('worked') });
    await call('openWorker', { text: 'worked' });
    expect(await call('startAndWait', { text: 'worked' })).toEqual({ amount: 12, paid: true });
    await call('closeWorker');
  });

  it('evaluates a decision, finds the evaluation, and deletes the decision', async () => {
    type Graph = { readonly decisionRequirementsKey: string };
    const { decisionRequirements } = await call<{ readonly decisionRequirements: readonly Graph[] }>(
      'deploy',
      {
        text: discountDecision('discount'),
        file: 'discount.dmn',
      },
    );
    expect(await call('evaluate', { text: 'discount' })).toBe('15');
    expect(await call('evaluations', { text: 'discount' })).toMatchObject([
      { decisionDefinitionName: 'Discount', result: '15' },
    ]);
    await call('deleteResource', { key: decisionRequirements[0]?.decisionRequirementsKey ?? '' });
    await expect(call('evaluate', { text: 'discount' })).rejects.toThrow(/no decision found/);
  });

  it('claims, updates and completes a native user task, and answers its listener', async () => {
    await call('deploy', { text: contactForm('contact'), file: 'contact.form' });
    await call('deploy', { text: reviewProcess('reviewed', { formId: 'contact' }) });
    const { processInstanceKey } = await call<Instance>('start', { text: 'reviewed' });
    const [task] = await call<{ userTaskKey: string }[]>('userTasks', { key: processInstanceKey });
    expect(task).toMatchObject({ name: 'Review', state: 'CREATED', candidateGroups: ['sales'] });
    const key = task.userTaskKey;
    expect(await call('form', { key })).toMatchObject({ formId: 'contact', schema: contactForm('contact') });
    expect(await call('taskVariables', { key })).toMatchObject([{ name: 'amount', value: '12' }]);
    await call('claim', { key, text: 'ann' });
    await expect(call('claim', { key, text: 'bob' })).rejects.toMatchObject({ code: 'INVALID_STATE' });
    await call('unassign', { key });
    await call('claim', { key, text: 'bob' });
    await call('updateUserTask', { key, text: '2030-01-02T03:04:05Z' });
    expect(await call('userTask', { key })).toMatchObject({
      assignee: 'bob',
      priority: 80,
      dueDate: '2030-01-02T03:04:05Z',
      candidateGroups: [],
    });

    await call('openListener', { text: 'reviewed' });
    await expect(call('completeUserTask', { key, text: '{}' })).rejects.toThrow('bob has not approved');
    await call('completeUserTask', { key, text: '{"approved":true}' });
    await call('closeWorker');
    expect(await call('userTask', { key })).toMatchObject({ state: 'COMPLETED', priority: 10 });
    expect(await call('auditLog', { key })).toContainEqual(
      expect.objectContaining({ operationType: 'COMPLETE', result: 'SUCCESS' }),
    );
    expect(await call('instance', { key: processInstanceKey })).toMatchObject({ state: 'COMPLETED' });
  });

  it('uploads documents alone and in a batch, downloads, links and deletes them', async () => {
    expect(await call('document', { file: 'März.txt', text: 'Grüße' })).toEqual({
      fileName: 'März.txt',
      content: 'Grüße',
      url: expect.stringContaining('signature='),
    });
    expect(await call('documents', { file: 'März.txt', text: 'Grüße' })).toEqual([
      'März.txt text/plain Grüße',
      'second.txt application/octet-stream Grüße',
    ]);
  });

  it('cancels an instance, and is told when there is none', async () => {
    await call('deploy', { text: chargeProcess('cancelled') });
    const { processInstanceKey: key } = await call<Instance>('start', { text: 'cancelled' });
    expect(await call('activeInstances', { text: 'cancelled' })).toMatchObject([{ processInstanceKey: key }]);
    await call('cancel', { key });
    expect(await call('activeInstances', { text: 'cancelled' })).toEqual([]);
    expect(await call('instance', { key })).toMatchObject({ state: 'TERMINATED' });
    await expect(call('cancel', { key })).rejects.toMatchObject({ code: 'NOT_FOUND' });
  });
});
