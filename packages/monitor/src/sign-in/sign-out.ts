/** Ends the session of this browser, and removes what the browser has stored for the person. */
import { BASE_PATH, withoutBasePath } from '../base-path.js';
import { tell } from '../parts/stage.js';
import { texts } from '../texts/texts.js';
import { noteSignedOut, removePersonalData } from './personal-storage.js';

/** @param to the page that is opened afterwards; it asks to sign in */
export async function signOut(to: string): Promise<void> {
  // The person may walk away without seeing that the request has failed.
  removePersonalData();
  try {
    const page = encodeURIComponent(withoutBasePath(to));
    const { ok, headers } = await fetch(`${BASE_PATH}/operate/sign-out?to=${page}`, { method: 'POST' });
    if (!ok) return tell({ text: texts.signIn.isNoSession });
    noteSignedOut();
    // The server names the issuer's page if there is a session to end there too.
    location.assign(headers.get('location') ?? to);
  } catch {
    tell({ text: texts.signIn.stillSignedIn });
  }
}
