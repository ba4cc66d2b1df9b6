import { expect, it } from 'vitest';
import { contextWindow } from '../src/agent/messages.js';
import { toolName } from '../src/agent/tool.js';

it('keeps the questions, and never separates a tool call from its results, whatever the size of the window', () => {
  const roles = 'system user assistant tool tool assistant user assistant tool tool user'.split(' ');
  const messages: unknown[] = roles.map((role, index) => ({ role, isEvent: index === roles.length - 1 }));
  const windows = roles.map((_role, index) =>
    contextWindow(messages, index + 1)
      .map(({ role }) => role[0])
      .join(''),
  );
  expect(windows).toEqual([...Array(7).fill('suuattu'), ...Array(3).fill('suauattu'), 'suattauattu']);
});

it('gives tools names that providers take, and keeps them apart', () => {
  const names = ['a.b', 'a_b', 'größe', `${'x'.repeat(70)}1`, `${'x'.repeat(70)}2`].map(toolName);
  for (const name of names) expect(name).toMatch(/^[\w-]{1,64}$/);
  expect(new Set(names).size).toBe(5);
});
