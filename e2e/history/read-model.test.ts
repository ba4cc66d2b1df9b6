// A started server says what has happened and what is so.
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Comparison, Filter } from '@grevy/read-model';
import { deployWork } from '@grevy/test-support/clients/work-process';
import { AnsweringServer } from './answering-server.js';

const EVERYTHING: Filter = { kind: 'all', filters: [] };

function isField(field: string, comparison: Comparison): Filter {
  return { kind: 'field', field, comparison };
}

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'grevy-answers-'));
});
afterEach(() => rm(directory, { recursive: true, force: true }));

describe('a started server', () => {
  it.each([
    ['in memory', false, 1],
    ['on the disk', true, 1],
    ['with several partitions', true, 3],
  ])('says which instance is in trouble, and why: %s', async (_, isDurable, partitionCount) => {
    const server = await AnsweringServer.start(isDurable ? directory : undefined, { partitionCount });
    try {
      const processInstanceKey = await server.failInstance('order');
      const [incident] = await server.rows('incidents', EVERYTHING, 1);
      expect(incident).toMatchObject({ processInstanceKey, errorMessage: 'no connection', state: 'ACTIVE' });
      await server.client.updateJobRetries({ jobKey: String(incident?.['jobKey']), retries: 1 });
      await server.client.resolveIncident({ incidentKey: String(incident?.['incidentKey']) });
      await expect
        .poll(async () => (await server.rows('incidents', EVERYTHING, 1))[0]?.['state'])
        .toBe('RESOLVED');
    } finally {
      await server.stop();
    }
  });

  it('counts in the background what is too much to count at once, and then shows the exact total', async () => {
    const server = await AnsweringServer.start(undefined);
    try {
      // given one variable more than are counted at once, and two of another name
      await deployWork(server.client, 'order');
      const names = Array.from({ length: 10_001 }, (_, index) => [`many${index}`, index] as const);
      const variables = { ...Object.fromEntries(names), few1: 1, few2: 2 };
      const { processInstanceKey } = await server.client.createProcessInstance({
        bpmnProcessId: 'order',
        variables,
      });
      await server.rows('variables', isField('name', { operator: '$like', value: 'few*' }), 2);
      const total = async (limit: number) => {
        const { totalItems, hasMoreTotalItems } = await server.readModel.search('variables', {
          filter: isField('processInstanceKey', { operator: '$eq', value: processInstanceKey }),
          sort: [],
          page: { kind: 'offset', from: 0, limit },
          tenantIds: undefined,
        });
        return { totalItems, hasMoreTotalItems };
      };
      // when somebody searches, then they are told at once that there are more
      expect(await total(1)).toEqual({ totalItems: 10_000, hasMoreTotalItems: true });
      // and soon how many, whichever page they look at
      await expect.poll(() => total(5)).toEqual({ totalItems: 10_003, hasMoreTotalItems: false });
    } finally {
      await server.stop();
    }
  });

  it('still knows it after a restart, and when its read model was lost', async () => {
    const first = await AnsweringServer.start(directory);
    const processInstanceKey = await first.failInstance('order');
    await first.rows('incidents', EVERYTHING, 1);
    await first.stop();
    const second = await AnsweringServer.start(directory);
    expect(await second.rows('incidents', EVERYTHING, 1)).toMatchObject([{ processInstanceKey }]);
    await second.stop();
    await rm(join(directory, 'read-model'), { recursive: true });
    const third = await AnsweringServer.start(directory);
    expect(await third.rows('incidents', EVERYTHING, 1)).toMatchObject([{ processInstanceKey }]);
    await third.stop();
  });

  it('knows what runs and since when, when its read model was lost and the log does not go back', async () => {
    // given an instance whose records have been compacted
    const options = {
      broker: { partitions: { log: { segmentBytes: 65_536 }, checkpoints: { periodMs: 100 } } },
    };
    const first = await AnsweringServer.start(directory, options);
    const processInstanceKey = await first.failInstance('order');
    await first.rows('incidents', EVERYTHING, 1);
    const [before] = await first.rows('process-instances', EVERYTHING, 1);
    const log = join(directory, 'partitions', '1', 'log');
    await expect
      .poll(async () => {
        await first.client.setVariables({
          elementInstanceKey: processInstanceKey,
          variables: { text: 'x'.repeat(18_000) },
        });
        return (await readdir(log)).includes('segment-0000000001.log');
      })
      .toBe(false);
    await first.stop();
    await rm(join(directory, 'read-model'), { recursive: true });
    // when the server starts again
    const second = await AnsweringServer.start(directory, options);
    // then it shows the instance as it was, and says since when it knows everything
    expect(await second.rows('process-instances', EVERYTHING, 1)).toEqual([before]);
    expect(await second.rows('incidents', EVERYTHING, 1)).toMatchObject([
      { processInstanceKey, state: 'ACTIVE' },
    ]);
    expect(await second.rows('process-definitions', EVERYTHING, 1)).toMatchObject([
      { processDefinitionId: 'order' },
    ]);
    expect((await second.readModel.progress())[0]?.completeSinceMs).toBeGreaterThan(0);
    await second.stop();
  });
});
