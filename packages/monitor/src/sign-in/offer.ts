/** Which actions a page shows. What each needs is in `needs.ts`, and the server checks that again. */
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { deniedChangeText } from './denial.js';
import { CurrentUser, type Needs } from './permissions.js';

/** With `all`, an action that the person may not take is dimmed. `none` is for a read-only server, and until the person is known. */
export const OfferedActions = createContext<'all' | 'permitted' | 'none'>('all');

/** Whether the server offers Play. */
export const HasPlay = createContext(false);

/** Returns whether an action with these needs, which changes something, is shown. */
export function useOffer(): (needs: Needs) => boolean {
  const offered = useContext(OfferedActions);
  const user = useContext(CurrentUser);
  return (needs) =>
    offered === 'permitted' ? deniedChangeText(user, needs) === undefined : offered === 'all';
}
