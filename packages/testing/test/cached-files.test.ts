// Test engines share the models that they have read, and nothing else (ADR 185).
import { bpmn, START, tasks, timers } from '@grevy/test-support/models/costly-files';
import { expect, it, onTestFinished } from 'vitest';
import { TestEngine, type TestEngineOptions } from '../src/index.js';

type File = { readonly resourceName: string; readonly resource: Uint8Array };

async function deployed(files: readonly File[], options: TestEngineOptions = {}): Promise<TestEngine> {
  const engine = await TestEngine.start(options);
  onTestFinished(() => engine.close());
  await engine.deploy(
    ...files.map(({ resourceName, resource }) => ({ name: resourceName, content: resource })),
  );
  return engine;
}

const stepModel = (step: string) =>
  bpmn(`${START}<sequenceFlow id="f" sourceRef="start" targetRef="step"/>${step}`);

it('reads a changed file of the same name again, and keeps the engines apart', async () => {
  const first = await deployed([stepModel('<userTask id="step"/>')]);
  const second = await deployed([stepModel('<endEvent id="step"/>')]);

  expect((await first.start('p')).state).toBe('active');
  expect((await second.start('p')).state).toBe('completed');
});

it('charges a cached file to the budget of each deployment', { tags: 'long' }, async () => {
  const files = [tasks(10_001, 'a'), tasks(10_001, 'b')];
  for (const file of files) await deployed([file]);

  await expect(deployed(files)).rejects.toThrow(
    "'b.bpmn': With this file, the deployment exceeds its budget",
  );
});

it('evaluates the start events of a cached file at the time of each engine', async () => {
  const file = timers(1, '=if today().year = 2030 then "R/PT1H" else "never"');
  await deployed([file], { now: '2030-06-01T00:00:00Z' });

  await expect(deployed([file], { now: '2031-06-01T00:00:00Z' })).rejects.toThrow('Invalid timer cycle');
});

it('names the file whose content is rejected, although another had that content', async () => {
  const file = stepModel('<serviceTask id="step"/>');
  await expect(deployed([file])).rejects.toThrow("'p.bpmn'");

  await expect(deployed([{ ...file, resourceName: 'other.bpmn' }])).rejects.toThrow("'other.bpmn'");
});
