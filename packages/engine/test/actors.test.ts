// Who has started an instance (ADR 203).
import { FEATURE_LEVELS, requiredFeatureLevel, type Sender } from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';

const ANN: Sender = { kind: 'user', name: 'ann' };

function deployed(model: string, featureLevel?: number) {
  const engine = new EngineDriver({ featureLevel });
  const resource = new TextEncoder().encode(modelToXml(model));
  expect(engine.deploy([{ resourceName: 'claim.bpmn', resource }]).kind).toBe('accepted');
  return engine;
}

describe('the stored starter', () => {
  function started(sender: Sender | undefined, featureLevel?: number) {
    const model = 'process claim\n start: startEvent\n pay: serviceTask type=pay\n f1: start -> pay';
    const engine = deployed(model, featureLevel);
    engine.sender = sender;
    const key = engine.create('claim').record.value.processInstanceKey;
    return { engine, key, startedBy: engine.replayed().state.instanceOf(key).value.startedBy };
  }

  it('is the person who has sent the command', () => {
    expect(started(ANN).startedBy).toBe('ann');
  });

  it('is nobody for a program, without authentication, and during a rolling upgrade', () => {
    expect(started({ kind: 'client', name: 'ann' }).startedBy).toBe('');
    expect(started(undefined).startedBy).toBe('');
    expect(started(ANN, FEATURE_LEVELS.ENGINE_OF_8_9).startedBy).toBe('');
  });

  it('is in no response, which an older gateway could not read', () => {
    const { engine, key } = started(ANN);
    engine.send('PROCESS_INSTANCE', 'CANCEL', key, {});
    const levels = engine.responses.map(({ record }) => requiredFeatureLevel(record));
    expect(Math.max(...levels)).toBeLessThan(FEATURE_LEVELS.HARDENING);
  });
});
