import { recordToJson } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { TestEngine } from '../src/index.js';
import { replay } from '../src/replay/index.js';
import { model } from './support/model.js';

it('replays a model that an older release has stored in UTF-16 without a mark', async () => {
  await using engine = await TestEngine.start();
  await engine.deploy(model('process p\n start: startEvent\n done: endEvent\n f: start -> done'));
  await engine.start('p');
  const lines = engine.records.map((record) => {
    if (record.valueType !== 'PROCESS') return recordToJson(record);
    const xml = Buffer.from(record.value.resource)
      .toString()
      .replace(/^(<\?xml[^>]*>)?/, '<?xml version="1.0"?>');
    return recordToJson({ ...record, value: { ...record.value, resource: Buffer.from(xml, 'utf16le') } });
  });

  expect(replay(lines.join('\n')).test).toContain("'done'");
});
