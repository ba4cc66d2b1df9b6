import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import {
  coverageOf,
  lcovOf,
  partText,
  readCoverage,
  shareOf,
  type CoveredFile,
} from '../src/coverage/index.js';
import { TestEngine } from '../src/index.js';
import { declineTrip, TRIP } from './support/trip.js';

const ORDER = `
process order
  start: startEvent
  choose: exclusiveGateway default=f4
  check: userTask
  reject: serviceTask type=reject
  end: endEvent
  f1: start -> choose
  f2: choose -> reject if "=total > 1000"
  f3: choose -> check if "=total > 100"
  f4: choose -> end
  f5: check -> end
`;

const DISCOUNT = `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="discounts" name="Discounts" namespace="http://grevy.test">
  <decision id="discount" name="Discount">
    <decisionTable id="table">
      <input id="in"><inputExpression id="expression"><text>total</text></inputExpression></input>
      <output id="out" name="discount" />
      <rule id="many"><inputEntry id="e1"><text>&gt; 100</text></inputEntry><outputEntry id="o1"><text>10</text></outputEntry></rule>
      <rule id="few"><inputEntry id="e2"><text>&lt;= 100</text></inputEntry><outputEntry id="o2"><text>0</text></outputEntry></rule>
    </decisionTable>
  </decision>
</definitions>
`;

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'grevy-coverage-test-'));
  vi.stubEnv('GREVY_COVERAGE', directory);
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await rm(directory, { recursive: true });
});

async function pass(total: number): Promise<void> {
  await using engine = await TestEngine.start();
  await engine.deploy(
    { name: 'order.bpmn', content: modelToXml(ORDER) },
    { name: 'discount.dmn', content: DISCOUNT },
  );
  await engine.start('order', { total });
  await engine.client.evaluateDecision({ decisionId: 'discount', variables: { total } });
}

function missed({ parts }: CoveredFile): readonly string[] {
  return parts.filter(({ passes }) => passes === 0).map(partText);
}

it('tells which elements, flows, conditions and rules all tests together have passed', async () => {
  // When
  await pass(5);
  await pass(500);

  // Then
  const [discount, order] = coverageOf(await readCoverage(directory));
  expect(order?.name).toBe('order.bpmn');
  expect(order && missed(order)).toEqual(['reject', 'f2', 'f2 is true', 'f5']);
  expect(order && shareOf(order.parts, 'condition')).toEqual({ passed: 3, all: 4 });
  expect(discount && missed(discount)).toEqual([]);
});

it('counts every condition as false when a gateway finds no flow to take', async () => {
  const withoutDefault = ORDER.replace(' default=f4', '').replace('  f4: choose -> end\n', '');
  {
    await using engine = await TestEngine.start();
    await engine.deploy({ name: 'order.bpmn', content: modelToXml(withoutDefault) });

    await engine.start('order', { total: 5 });
  }

  const [order] = coverageOf(await readCoverage(directory));
  expect(missed(order).filter((text) => text.includes(' is '))).toEqual(['f2 is true', 'f3 is true']);
});

it('counts a rule that has not matched', async () => {
  await pass(5);
  const [discount] = coverageOf(await readCoverage(directory));
  expect(discount && missed(discount)).toEqual(['discount 1']);
});

it('gives editors and CI services lines and branches', async () => {
  // Given
  await pass(5);
  await pass(500);

  // When
  const text = lcovOf(coverageOf(await readCoverage(directory)));

  // Then
  const lineOf = (id: string): number =>
    modelToXml(ORDER)
      .split('\n')
      .findIndex((line) => line.includes(`id="${id}"`)) + 1;
  expect(text).toContain('SF:order.bpmn\n');
  expect(text).toContain(`DA:${lineOf('check')},1\n`);
  expect(text).toContain(`DA:${lineOf('reject')},0\n`);
  expect(text).toContain(`BRDA:${lineOf('f2')},0,0,0\n`);
  expect(text).toContain(`BRDA:${lineOf('f2')},0,1,1\n`);
});

it('names a file by its path, and keeps its content once', async () => {
  // Given
  const path = join(directory, 'model.bpmn');
  await writeFile(path, modelToXml(ORDER));

  // When
  for (let test = 0; test < 3; test++) {
    await using engine = await TestEngine.start();
    await engine.deploy(path);
  }

  // Then
  expect((await readdir(directory)).filter((name) => name.endsWith('.model'))).toHaveLength(1);
  const [file] = await readCoverage(directory);
  expect(file?.name.replaceAll('\\', '/')).toMatch(/grevy-coverage-test-.*\/model\.bpmn$/);
});

it('writes nothing unless it is asked to', async () => {
  vi.unstubAllEnvs();
  await pass(5);
  expect(await readdir(directory)).toEqual([]);
});

it('counts the flow from an event-based gateway to the event that has occurred', async () => {
  // Given
  const model = `
process wait
  start: startEvent
  gateway: eventBasedGateway
  soon: intermediateCatchEvent timeDuration=PT1S
  late: intermediateCatchEvent timeDuration=PT1H
  f1: start -> gateway
  f2: gateway -> soon
  f3: gateway -> late
`;
  const engine = await TestEngine.start();
  await engine.deploy({ name: 'wait.bpmn', content: modelToXml(model) });

  // When
  await engine.start('wait');
  await engine.advance('PT1S');
  await engine.close();

  // Then
  const [wait] = coverageOf(await readCoverage(directory));
  expect(wait && missed(wait)).toEqual(['late', 'f3']);
});

it('counts compensation boundary events, their handlers and inclusive joins', async () => {
  {
    await using engine = await TestEngine.start();
    await engine.deploy({ name: 'trip.bpmn', content: modelToXml(TRIP) });
    await declineTrip(engine);
  }

  const [trip] = coverageOf(await readCoverage(directory));
  expect(missed(trip).sort()).toEqual(['f2 is false', 'f3', 'f4 is false', 'f6', 'train']);
});
