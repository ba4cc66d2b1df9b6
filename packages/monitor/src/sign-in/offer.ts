/** Decides which actions a page shows. `needs.ts` lists the permissions of each action, and the server checks them again. */
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { deniedChangeText } from './denial.js';
import { CurrentUser, type Needs } from './permissions.js';

/**
 * Which actions are shown. With `all`, forbidden actions are dimmed; with `permitted`, they are hidden. `none` is for a read-only
 * server, and applies until the user is known.
 */
export const OfferedActions = createContext<'all' | 'permitted' | 'none'>('all');

/** Whether the server offers Play mode, in which users step through an instance by hand. */
export const HasPlay = createContext(false);

/** Returns a function that tells whether to show an action that changes data and needs the given permissions. */
export function useOffer(): (needs: Needs) => boolean {
  const offered = useContext(OfferedActions);
  const user = useContext(CurrentUser);
  return (needs) =>
    offered === 'permitted' ? deniedChangeText(user, needs) === undefined : offered === 'all';
}
