/** The search box in the top bar. It accepts a key, a name, an error message or search terms. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { go } from '../address.js';
import { parsedFilter } from '../instances/filter.js';
import { Icon, State } from '../parts/icon.js';
import { isNarrow } from '../parts/narrow.js';
import { anyChange, useQuery } from '../server/use-query.js';
import {
  type Suggestion,
  searchIndex,
  searchLineOf,
  type SuggestionGroup,
  suggestionsFor,
  targetOf,
} from './suggestions.js';

const NOTHING = { processes: [], groups: [] };
/** The delay before the suggestion list closes on blur, so that a click on a suggestion still arrives. */
const CLOSE_MS = 150;

interface Suggestions {
  readonly groups: readonly SuggestionGroup[];
  readonly suggestedFor: string;
}

export function Search() {
  const [text, setText] = useState('');
  const [isOpen, setOpen] = useState(false);
  const [moved, setMoved] = useState<number>();
  const [{ groups, suggestedFor }, setSuggestions] = useState<Suggestions>({ groups: [], suggestedFor: '' });
  const input = useRef<HTMLInputElement>(null);
  const index = useQuery(isOpen ? 'search' : undefined, searchIndex, anyChange).value ?? NOTHING;
  useEffect(() => {
    if (!isOpen) return undefined;
    let isOld = false;
    suggestionsFor(text, index).then(
      (found) => !isOld && setSuggestions({ groups: found, suggestedFor: text }),
      () => undefined,
    );
    return () => {
      isOld = true;
    };
  }, [text, isOpen, index]);

  const items = groups.flatMap((group) => group.items);
  const chosenIn = (all: readonly Suggestion[]) =>
    moved ?? (/[:=<>]/.test(text) ? -1 : all.findIndex(({ isDefault }) => isDefault === true));
  const chosen = chosenIn(items);
  const open = (to: string) => {
    go(to);
    setText('');
    setMoved(undefined);
    setOpen(false);
    input.current?.blur();
  };
  const closeUnlessFocused = () => {
    if (document.activeElement !== input.current) setOpen(false);
  };
  const take = (item: Suggestion) => {
    if ('to' in item.take) open(item.take.to);
    else {
      setText(item.take.fill);
      setMoved(undefined);
      input.current?.focus();
    }
  };
  const submit = async () => {
    // If the user pastes and presses Enter immediately, the shown suggestions belong to the previous text, so they are computed
    // again.
    const current = suggestedFor === text ? groups : await suggestionsFor(text, index).catch(() => []);
    const all = current.flatMap((group) => group.items);
    const item = all[chosenIn(all)];
    if (item !== undefined && !/\s$/.test(text)) take(item);
    else if (text.trim() !== '') open(targetOf(text));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
    if (step !== 0 && items.length > 0) {
      // The default is often near the end of the list, so the first step down goes to the top.
      const from = moved === undefined && step === 1 && chosen > 0 ? -1 : chosen;
      setMoved((Math.max(from + step, -1) + items.length) % items.length);
      event.preventDefault();
    } else if (event.key === 'Tab' && !event.shiftKey && text !== '' && items.length > 0) {
      const first = items[moved ?? 0];
      if (first !== undefined) take(first);
      event.preventDefault();
    } else if (event.key === 'Enter') {
      void submit();
    } else if (event.key === 'Escape') {
      setOpen(false);
      input.current?.blur();
      event.stopPropagation();
    }
  };
  return (
    <div class="search" role="search">
      <Icon name="search" />
      <input
        id="search"
        ref={input}
        value={text}
        placeholder={isNarrow() ? 'Search' : 'Search for a case, key or error'}
        aria-label="Search"
        role="combobox"
        aria-expanded={isOpen}
        aria-controls="suggestions"
        aria-autocomplete="list"
        {...(isOpen && items[chosen] !== undefined && { 'aria-activedescendant': `suggestion-${chosen}` })}
        autocomplete="off"
        spellcheck={false}
        onInput={({ currentTarget }) => {
          setText(currentTarget.value);
          setMoved(undefined);
          setOpen(true);
        }}
        onFocus={() => setOpen(true)}
        onBlur={() => setTimeout(closeUnlessFocused, CLOSE_MS)}
        onKeyDown={onKeyDown}
      />
      {!isOpen && <kbd>/</kbd>}
      {isOpen && (
        <div class="suggestions" id="suggestions" role="listbox" aria-label="Suggestions">
          {groups.map(({ title, items: ofGroup }) => (
            <div key={title} role="group" aria-label={title}>
              <h3>{title}</h3>
              {ofGroup.map((item) => (
                <button
                  type="button"
                  role="option"
                  id={`suggestion-${items.indexOf(item)}`}
                  tabIndex={-1}
                  aria-selected={items[chosen] === item}
                  key={item.text}
                  onMouseDown={(event) => {
                    event.preventDefault();
                    take(item);
                  }}
                >
                  {item.state !== undefined && <State name={item.state} />}
                  <span class="name">{item.text}</span>
                  <span class="note">{item.note}</span>
                </button>
              ))}
            </div>
          ))}
          {groups.length === 0 && text.trim() !== '' && (
            <p class="nothing">
              {parsedFilter(searchLineOf(text)).validationError ??
                `No suggestions. Press Enter to search all instances for ‘${text.trim()}’.`}
            </p>
          )}
          <footer role="none">
            <span>
              <kbd>↑</kbd>
              <kbd>↓</kbd> select
            </span>
            <span>
              <kbd>Tab</kbd> complete
            </span>
            <span>
              <kbd>Enter</kbd> open
            </span>
          </footer>
        </div>
      )}
    </div>
  );
}
