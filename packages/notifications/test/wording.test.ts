// The texts of notifications.
import { expect, test } from 'vitest';
import { chatText, emailText, headline } from '../src/channels/wording.js';
import { MAX_NAME_LENGTH } from '../src/limits.js';
import { detailsOf, SETTINGS } from './task-details.js';

test('a German e-mail has a German date', () => {
  const details = detailsOf({ dueDate: '2026-03-15T12:00:00.000Z' });

  expect(emailText('overdue', details, { ...SETTINGS, language: 'de' }).split('\n')).toEqual([
    'Eine Aufgabe für Sie oder Ihre Gruppe ist überfällig.',
    '',
    'Aufgabe: Approve',
    'Vorgang: Lisbon',
    'Prozess: Expenses',
    expect.stringMatching(/^Fällig am: 1[56]\. März 2026 um \d\d:\d\d \S+$/),
    '',
    'Aufgabe öffnen:',
    'https://example.com/tasklist/2251799813685260',
    '',
  ]);
});

test('IDs stand for missing names, and what is missing has no line', () => {
  const details = detailsOf({ name: null, processName: null, caseName: null });

  expect(headline('assigned', details, SETTINGS)).toBe('Task assigned: approve');
  expect(emailText('assigned', details, SETTINGS)).toContain('\n\nTask: approve\nProcess: expenses\n\n');
});

test('a long name is cut between two characters', () => {
  const details = detailsOf({ caseName: '😀'.repeat(MAX_NAME_LENGTH + 1) });

  expect(headline('new', details, SETTINGS)).toBe(`New task: Approve – ${'😀'.repeat(MAX_NAME_LENGTH)}…`);
});

test('a name cannot mention everybody in a chat, or disguise a link', () => {
  const details = detailsOf({
    caseName: '<!channel> @all [here](https://example.org)',
    assignee: 'ana@example.com',
  });

  expect(chatText('assigned', details, SETTINGS).split('\n')).toEqual([
    'Task assigned: Approve – ‹!channel› @ all [here] (https://example.org)',
    'Process: Expenses',
    'Assigned to: ana@example.com',
    'https://example.com/tasklist/2251799813685260',
  ]);
});
