// A printed test deploys a generic file under the name by which tasks link it.
import { recordToJson } from '@grevy/protocol';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { TestEngine } from '../src/index.js';
import { replay } from '../src/replay/index.js';
import { runTest } from './support/printed-test.js';

let engine: TestEngine;
beforeEach(async () => {
  engine = await TestEngine.start({ now: '2026-03-01T09:00:00Z', timeZone: 'UTC' });
  onTestFinished(() => engine.close());
});

describe('a generic file that a called process links', { tags: 'long' }, () => {
  const blob = (first: number) => Buffer.from([first, 0xfe, 0, 0x80, 0xc3, 0x28, 13, 10]);
  const deployLinking = (content: Uint8Array) => {
    const link = `<zeebe:linkedResources><zeebe:linkedResource resourceId="blob.bin" resourceType="x" linkName="l" bindingType="latest"/></zeebe:linkedResources>`;
    const xml = modelToXml(`
process order
  start: startEvent
  wait: serviceTask type=wait
  ship: callActivity calls=shipping
  f1: start -> wait
  f2: wait -> ship
process shipping
  begin: startEvent
  pack: serviceTask type=pack
  g1: begin -> pack
`).replace(/<zeebe:taskDefinition type="pack"[^>]*>/, `$&${link}`);
    expect(xml).toContain(link);
    return engine.deploy({ name: 'model.bpmn', content: xml }, { name: 'blob.bin', content });
  };
  /** Saves the files under other names, as `grevy replay --as-test` does, and runs the test. */
  async function runRenamed() {
    const lines = engine.records.map((record) => recordToJson(record)).join('\n');
    const nameOf = (name: string) => `own-${name}`;
    const { test, resources } = replay(lines, { nameOf });
    await runTest(
      test,
      resources.map(({ name, content }) => ({ name: nameOf(name), content })),
    );
    return { test, resources };
  }

  it('is deployed under its name, byte for byte, however it is saved', async () => {
    await deployLinking(blob(0xff));
    await engine.start('order');
    await engine.jobAt('wait').complete();
    await engine.jobAt('pack').complete();

    const { test, resources } = await runRenamed();
    expect(resources).toContainEqual({ name: 'blob.bin', content: blob(0xff) });
    expect(test).toContain("import { readFileSync } from 'node:fs';");
  });

  it('keeps its name in a second version', async () => {
    await deployLinking(blob(1));
    await engine.start('order');
    await engine.deploy({ name: 'blob.bin', content: blob(2) });
    await engine.jobAt('wait').complete();
    await engine.jobAt('pack').complete();

    const { test } = await runRenamed();
    expect(test).toContain("{ name: 'blob.bin', content: readFileSync(new URL('./own-blob-2.bin', import");
  });
});
