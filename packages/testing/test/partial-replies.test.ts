// A reader may see the log after any batch. None of these states may give a reply before the message's work has ended.
import { replyTo } from '@grevy/api';
import { expect, it, onTestFinished } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { TestEngine } from '../src/index.js';
import { RecordedHistory } from '../src/process/recorded-history.js';

const MODEL = `process quote
  start: startEvent
  round: subProcess {
    begin: startEvent
    asked: receiveTask message=ask correlationKey="=id"
    r1: begin -> asked
  }
  fork: parallelGateway
  net: scriptTask script="=plan * 2" result=net
  tax: scriptTask script="=plan" result=tax loop.inputCollection="=[1, 2]"
  join: parallelGateway
  choice: exclusiveGateway default=f7
  leave: intermediateThrowEvent link=on
  resume: intermediateCatchEvent link=on
  total: scriptTask script="=net + 1" result=price
  free: endEvent
  f1: start -> round
  f2: round -> fork
  f3: fork -> net
  f4: fork -> tax
  f5: net -> join
  f6: tax -> join
  f7: choice -> leave
  f8: choice -> free if "=plan = 0"
  f9: join -> choice
  f10: resume -> total
  f11: total -> round`;

it('gives no reply while a token is between two elements', async () => {
  const engine = await TestEngine.start({ settings: { maxCommandsInBatch: 1 } });
  onTestFinished(() => engine.close());
  await engine.client.deployResource({
    resources: [{ name: 'quote.bpmn', content: Buffer.from(modelToXml(MODEL)) }],
  });
  await engine.start('quote', { id: 'a', price: 0 });
  for (const plan of [1, 2]) await engine.publish('ask', { correlationKey: 'a', variables: { plan } });
  const { records } = engine;
  const { key } = records.find(({ value }) => value.bpmnElementType === 'PROCESS');
  const request = { elementIds: [], fetchVariables: ['price'], messageVariables: ['plan'] };

  const replies = [new Set(), new Set()];
  for (const [index, { sourceRecordPosition }] of records.entries()) {
    if (records[index + 1]?.sourceRecordPosition === sourceRecordPosition) continue;
    const history = new RecordedHistory(records.slice(0, index + 1), key);
    for (const [number, arrival] of history.arrivals.entries()) {
      const { status, variables } = replyTo(history, arrival, request);
      replies[number].add([status, ...variables.map(({ value }) => value)].join(' '));
    }
  }

  expect(replies).toEqual([new Set(['TIMEOUT', 'COMPLETED 3']), new Set(['TIMEOUT', 'COMPLETED 5'])]);
});
