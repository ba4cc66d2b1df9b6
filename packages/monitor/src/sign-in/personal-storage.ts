/**
 * Stores a user's data in the browser. The data outlasts an expired session, and is removed when the user signs out or somebody
 * else signs in (ADR 139). Saved filters, remembered requests, the theme and the language are never removed.
 */
import { BASE_PATH } from '../base-path.js';

/**
 * The prefix of the storage keys of drafts. It includes the base path, because servers on one host share the browser's storage
 * and may use the same task keys.
 */
export const DRAFT_PREFIX = `grevy-draft${BASE_PATH}:` as const;
export const VIEWS_KEY = `grevy.monitor.views${BASE_PATH}` as const;
/** The storage key of the name that the user typed on a server without sign-in. */
export const PERSON_KEY = 'grevy-person';
/**
 * The prefix of the browser storage keys under which the list of each person's started process instances is kept. Without
 * sign-in, a person is the name that the user types. The lists survive a change of name, because testers switch between roles.
 */
export const REQUESTS_PREFIX = `grevy-requests${BASE_PATH}:` as const;
/** The key under which `sessionStorage` has the fingerprints of the last form without a draft that this tab has opened. */
export const LAST_OPENED_KEY = 'grevy-last-opened-form';
const OWNER_KEY = `grevy-owner${BASE_PATH}`;

/** Returns the storage key of a user's saved filters. It includes the username, because saved filters outlast a sign-out. */
export const savedFiltersKey = (name: string) => `grevy-filters${BASE_PATH}:${name}` as const;

/**
 * The browser storage keys of personal data. `removePersonalData` removes all of them, except the saved filters and the lists of
 * started process instances.
 */
export type PersonalKey =
  | `grevy-draft${string}`
  | `grevy.monitor.views${string}`
  | `grevy-filters${string}`
  | `grevy-requests${string}`
  | typeof PERSON_KEY;

const otherTabs = new BroadcastChannel(`grevy-sign-out${BASE_PATH}`);
/** The user for whom this page was loaded. It is undefined until the server has responded, and on a server without sign-in. */
let username: string | undefined;
let hasLeft = false;

otherTabs.addEventListener('message', reloadForNobody);
// After a sign-out, the Back button may restore the page from memory with the user's data, so the page is reloaded.
addEventListener('pageshow', ({ persisted }) => {
  if (persisted && hasLeft) location.reload();
});

export function readStored<Value>(key: PersonalKey): Value | undefined {
  try {
    return (JSON.parse(localStorage.getItem(key) ?? 'null') as Value | null) ?? undefined;
  } catch {
    return undefined;
  }
}

/**
 * Stores a value in the browser, or removes it if `value` is undefined.
 * @returns false if the browser's storage is full, or the user has signed out
 */
export function store(key: PersonalKey, value: object | undefined): boolean {
  if (hasLeft) return false;
  try {
    if (value === undefined) localStorage.removeItem(key);
    else {
      if (username !== undefined) localStorage.setItem(OWNER_KEY, username);
      localStorage.setItem(key, JSON.stringify(value));
    }
    return true;
  } catch {
    return false;
  }
}

export function draftKeys(): readonly PersonalKey[] {
  return Object.keys(localStorage).filter((key): key is PersonalKey => key.startsWith(DRAFT_PREFIX));
}

/**
 * Records who is signed in, and removes the stored data of a different previous user. It is called for each response that names
 * the user.
 */
export function noteSignedIn(name: string): void {
  if (hasLeft) return;
  const owner = localStorage.getItem(OWNER_KEY);
  if (owner !== null && owner !== name) removePersonalData();
  // The browser may have saved views that name no owner. The first person who signs in becomes the owner of these views.
  if (localStorage.getItem(VIEWS_KEY) !== null) localStorage.setItem(OWNER_KEY, name);
  // Reload the page if a different user has signed in from another tab.
  if (username !== undefined && username !== name) reloadForNobody();
  username = name;
}

export function removePersonalData(): void {
  for (const key of [...draftKeys(), VIEWS_KEY, PERSON_KEY, OWNER_KEY]) localStorage.removeItem(key);
  sessionStorage.removeItem(LAST_OPENED_KEY);
}

/**
 * Removes the user's stored data, and makes the other tabs reload. They still show the user's forms, and would store a draft
 * again at the next keystroke.
 */
export function noteSignedOut(): void {
  hasLeft = true;
  removePersonalData();
  otherTabs.postMessage('signed out');
}

function reloadForNobody(): void {
  hasLeft = true;
  sessionStorage.removeItem(LAST_OPENED_KEY);
  location.reload();
}
