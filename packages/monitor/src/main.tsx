/** Starts the page. */
import { render } from 'preact';
import { followLinks } from './address.js';
import { App } from './app.js';
import { followKeys } from './frame/keyboard.js';
import { listenForChanges } from './server/changes.js';
import { startTheme } from './theme.js';

startTheme();
followLinks();
followKeys();
listenForChanges();
const place = document.getElementById('app');
if (place !== null) render(<App />, place);
