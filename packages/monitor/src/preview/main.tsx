/** Starts the page of `grevy preview` (ADR 139). */
import { render } from 'preact';
import { noteMasks } from '../server/masks.js';
import { startTheme } from '../theme.js';
import { App } from './app.js';

startTheme();
noteMasks(false);
const place = document.getElementById('app');
if (place !== null) render(<App />, place);
