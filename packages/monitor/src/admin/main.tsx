/** Starts the admin page. */
import { followLinks } from '../address.js';
import { renderPage } from '../frame/render-page.js';
import { startTheme } from '../theme.js';
import { App } from './app.js';

startTheme();
followLinks();
renderPage(<App />);
