/** The texts of notifications in each language, which match the wording of the task list. */
import type { NotificationKind, NotificationLanguage } from './settings.js';

export interface Texts {
  /** The locale for formatting dates. */
  readonly locale: string;
  readonly headlines: Readonly<Record<NotificationKind, string>>;
  /** The first sentence of an e-mail. */
  readonly introductions: Readonly<Record<NotificationKind, string>>;
  readonly labels: Readonly<
    Record<'task' | 'case' | 'process' | 'dueDate' | 'assignee' | 'candidates', string>
  >;
  readonly openTask: string;
  readonly test: Readonly<Record<'headline' | 'text' | 'link', string>>;
}

export const TEXTS: Readonly<Record<NotificationLanguage, Texts>> = {
  en: {
    locale: 'en-GB',
    headlines: { new: 'New task', assigned: 'Task assigned', overdue: 'Task overdue' },
    introductions: {
      new: 'There is a new task for you or your group.',
      assigned: 'A task has been assigned to you.',
      overdue: 'A task for you or your group is overdue.',
    },
    labels: {
      task: 'Task',
      case: 'Case',
      process: 'Process',
      dueDate: 'Due date',
      assignee: 'Assigned to',
      candidates: 'Offered to',
    },
    openTask: 'Open the task',
    test: {
      headline: 'Test notification',
      text: 'Grevy can send notifications to you.',
      link: 'Open the task list',
    },
  },
  de: {
    locale: 'de-DE',
    headlines: { new: 'Neue Aufgabe', assigned: 'Aufgabe zugewiesen', overdue: 'Aufgabe überfällig' },
    introductions: {
      new: 'Es gibt eine neue Aufgabe für Sie oder Ihre Gruppe.',
      assigned: 'Ihnen wurde eine Aufgabe zugewiesen.',
      overdue: 'Eine Aufgabe für Sie oder Ihre Gruppe ist überfällig.',
    },
    labels: {
      task: 'Aufgabe',
      case: 'Vorgang',
      process: 'Prozess',
      dueDate: 'Fällig am',
      assignee: 'Zugewiesen an',
      candidates: 'Angeboten an',
    },
    openTask: 'Aufgabe öffnen',
    test: {
      headline: 'Testbenachrichtigung',
      text: 'Grevy kann Ihnen Benachrichtigungen senden.',
      link: 'Aufgabenliste öffnen',
    },
  },
};
