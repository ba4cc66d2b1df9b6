/** The bar above every screen: the navigation, the search, and the health of the server. */
import { HOME } from '../address.js';
import { timeZoneText, utcOffsetText } from '../format/times.js';
import { Disclosure } from '../parts/disclosure.js';
import { Logo, ThemeAndHelp, UserButton } from '../parts/top-bar-parts.js';
import { openDialog } from '../parts/stage.js';
import { Search } from '../search/search.js';
import { Account } from '../sign-in/account.js';
import { type Health, HealthDialog, HealthSign } from './health.js';
import { helpDialog } from './help.js';
import { Navigation } from './navigation.js';
import type { Screen } from './screens.js';

export function TopBar({ screen, health }: { screen: Screen; health: Health }) {
  const user = health.response?.user ?? null;
  return (
    <header class="top">
      <a class="brand" href={HOME} aria-label="Grevy, home">
        <Logo />
        <b>Grevy</b>
      </a>
      <Disclosure key={location.href} label="Menu" icon="menu" />
      <Navigation current={screen} health={health} />
      <Search />
      <div class="top-end">
        <span class="time-zone roomy-only" title={`Times are shown in ${timeZoneText()}`}>
          {utcOffsetText()}
        </span>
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
          <UserButton name={user.displayName} onClick={() => openDialog(<Account user={user} />)} />
        )}
        <ThemeAndHelp onHelp={() => openDialog(helpDialog())} />
      </div>
    </header>
  );
}
