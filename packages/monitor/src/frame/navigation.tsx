/** The links to the screens that the person can use, with the current one marked. */
import { deniedText } from '../sign-in/denial.js';
import type { Health } from './health.js';
import { OTHER_PAGES, type Screen, SCREENS } from './screens.js';

export function Navigation({ current, health }: { current: Screen; health: Health }) {
  const isUserKnown = health.response !== undefined || health.state === 'lost';
  const user = health.response?.user ?? null;
  const usable = [...Object.values(SCREENS), ...OTHER_PAGES].filter(
    ({ needs }) => isUserKnown && deniedText(user, needs) === undefined,
  );
  return (
    <nav aria-label="Screens" class="screens">
      {usable.map((screen) => (
        <a key={screen.to} href={screen.to} aria-current={screen === current ? 'page' : undefined}>
          {screen.name}
        </a>
      ))}
    </nav>
  );
}
