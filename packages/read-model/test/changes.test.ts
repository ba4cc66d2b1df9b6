/** What pages hear of a write, so that only those ask again that show something of it. */
import { describe, expect, it } from 'vitest';
import { MAX_NAMED_CHANGES } from '../src/limits.js';
import { Changes } from '../src/projection/changes.js';

describe('changes', () => {
  it('of more instances than can be named still name their definitions', () => {
    const changes = new Changes();
    for (let key = 1; key <= MAX_NAMED_CHANGES + 1; key += 1) changes.touch(key, 7);
    expect(changes.take()).toMatchObject({
      processDefinitionKeys: ['7'],
      hasAllDefinitions: true,
      isIncomplete: true,
    });
    expect(changes.take()).toEqual({
      processInstanceKeys: [],
      processDefinitionKeys: [],
      hasAllDefinitions: true,
      isIncomplete: false,
    });
  });

  it('say so when a definition is not known, or when there are too many', () => {
    const changes = new Changes();
    changes.touch(1, undefined);
    expect(changes.take()).toMatchObject({ processInstanceKeys: ['1'], hasAllDefinitions: false });
    for (let key = 1; key <= MAX_NAMED_CHANGES + 1; key += 1) changes.touch(1, key);
    expect(changes.take()).toMatchObject({ hasAllDefinitions: false, isIncomplete: true });
  });
});
