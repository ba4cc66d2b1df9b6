/** Starts the task list. */
import { followLinks } from '../address.js';
import { renderPage } from '../frame/render-page.js';
import { listenForChanges } from '../server/changes.js';
import { startTheme } from '../theme.js';
import { App } from './app.js';
import { removeOldDrafts } from './drafts.js';
import { followKeys } from './keyboard.js';
import { startLanguage } from './language.js';

startTheme();
startLanguage();
followLinks();
followKeys();
listenForChanges();
removeOldDrafts();
renderPage(<App />);
