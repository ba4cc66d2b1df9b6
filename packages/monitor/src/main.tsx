/** The entry point of the monitor. */
import { followLinks } from './address.js';
import { App } from './app.js';
import { followKeys } from './frame/keyboard.js';
import { renderPage } from './frame/render-page.js';
import { listenForChanges } from './server/changes.js';
import { startTheme } from './theme.js';

startTheme();
followLinks();
followKeys();
listenForChanges();
renderPage(<App />);
