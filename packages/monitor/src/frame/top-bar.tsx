/** The bar above every screen: where one is, the search, and how the server does. */
import { HOME, toDecisions, toInstances, toOperations } from '../address.js';
import { Icon } from '../parts/icon.js';
import { openDialog } from '../parts/stage.js';
import { Search } from '../search/search.js';
import { Account } from '../sign-in/account.js';
import { switchTheme } from '../theme.js';
import { type Health, HealthDialog, HealthSign } from './health.js';
import { helpDialog } from './help.js';

const SCREENS: readonly (readonly [string, string, string])[] = [
  ['', 'Home', HOME],
  ['processes', 'Instances', toInstances()],
  ['decisions', 'Decisions', toDecisions()],
  ['operations', 'Operations', toOperations()],
];

export function TopBar({ screen, health }: { screen: string; health: Health }) {
  const user = health.response?.user ?? null;
  return (
    <header class="top">
      <a class="brand" href={HOME} aria-label="Grevy, home">
        <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
          <path
            d="M0 2 6 8 0 14M5 2l6 6-6 6M10 2l6 6-6 6"
            fill="none"
            stroke="currentColor"
            stroke-width="2.4"
          />
        </svg>
        <b>Grevy</b>
      </a>
      <nav aria-label="Screens">
        {SCREENS.map(([id, name, to]) => (
          <a key={id} href={to} aria-current={screen === id ? 'page' : undefined}>
            {name}
          </a>
        ))}
      </nav>
      <Search />
      <div class="top-end">
        <button
          type="button"
          class={`ghost health h-${health.state}`}
          aria-label={`Server: ${health.word}`}
          onClick={() => openDialog(<HealthDialog health={health} />)}
        >
          <HealthSign state={health.state} />
          <span class="word">{health.word}</span>
        </button>
        {user !== null && (
          <button
            type="button"
            class="ghost user"
            aria-label={`Signed in as ${user.name}`}
            title={user.name}
            onClick={() => openDialog(<Account user={user} />)}
          >
            <Icon name="user" />
            <span class="word">{user.name}</span>
          </button>
        )}
        <button
          type="button"
          class="ghost square"
          aria-label="Light or dark"
          title="Light or dark"
          onClick={switchTheme}
        >
          <Icon name="theme" />
        </button>
        <button
          type="button"
          class="ghost square help-key"
          aria-label="Help and keys"
          title="Help and keys"
          onClick={() => openDialog(helpDialog())}
        >
          ?
        </button>
      </div>
    </header>
  );
}
