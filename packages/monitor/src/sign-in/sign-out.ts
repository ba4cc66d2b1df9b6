/** Ends the session of this browser, and removes what the browser has stored for the person. */
import { BASE_PATH, withoutBasePath } from '../base-path.js';
import { tell } from '../parts/stage.js';
import { texts } from '../texts/texts.js';
import { noteSignedOut, removePersonalData } from './personal-storage.js';

/**
 * Signs the user out.
 * @param to the page to open afterwards, which then asks for a sign-in
 */
export async function signOut(to: string): Promise<void> {
  // The stored data is removed first, because the user may walk away without noticing that the request has failed.
  removePersonalData();
  try {
    const page = encodeURIComponent(withoutBasePath(to));
    const { ok, headers } = await fetch(`${BASE_PATH}/operate/sign-out?to=${page}`, { method: 'POST' });
    if (!ok) return tell({ text: texts.signIn.isNoSession });
    noteSignedOut();
    // The response names the identity provider's sign-out page if the user has a session there too.
    location.assign(headers.get('location') ?? to);
  } catch {
    tell({ text: texts.signIn.stillSignedIn });
  }
}
