/** The legend of a process diagram, with the switch between the token, heat map and flow views. */
import type { ComponentChildren } from 'preact';
import { setQuery } from '../address.js';
import { STATE_WORDS } from '../format/states.js';
import { State, type StateName } from '../parts/icon.js';
import type { View } from './picture.js';

const VIEWS: readonly (readonly [View, string])[] = [
  ['tokens', 'Tokens'],
  ['heat', 'Heat map'],
  ['flows', 'Flows'],
];
const SIGNS: readonly (readonly [StateName, string])[] = [
  ['active', STATE_WORDS.active],
  ['incident', STATE_WORDS.incident],
  ['idle', STATE_WORDS.noWorker],
];

interface LegendProps {
  readonly view: View;
  readonly children: ComponentChildren;
}

export function Legend({ view, children }: LegendProps) {
  return (
    <div class="legend">
      <div class="switch" role="radiogroup" aria-label="Show on the diagram">
        {VIEWS.map(([each, text]) => (
          <button
            type="button"
            key={each}
            role="radio"
            aria-checked={view === each}
            onClick={() => setQuery({ view: each === 'tokens' ? '' : each, by: '', period: '' })}
          >
            {text}
          </button>
        ))}
      </div>
      {view === 'tokens' && (
        <ul>
          {SIGNS.map(([sign, text]) => (
            <li key={sign}>
              <State name={sign} size={10} label="" />
              {text}
            </li>
          ))}
        </ul>
      )}
      {children}
      {view === 'flows' && <span class="wide-only">How often each sequence flow was taken</span>}
    </div>
  );
}
