// The client of a test engine has no edits by path, so tests write the command.
import { keyFromText } from '@grevy/protocol';

export function removeVariable(engine, instanceKey: string, path: string): Promise<void> {
  const edits = [{ path, value: '', expected: '', scopeKey: -1 }];
  const value = { scopeKey: keyFromText(instanceKey), edits, reportsResult: true };
  return engine.write({ valueType: 'VARIABLE_DOCUMENT', intent: 'UPDATE', key: -1, value });
}
