/** The search box that filters a list of instances. While it is empty, the list shows the active instances. */
import { setQuery } from '../address.js';
import { Icon } from '../parts/icon.js';
import { isNarrow } from '../parts/narrow.js';
import { useTyped } from '../parts/use-typed.js';
import { queryOf } from './filter.js';

/**
 * Shows the search box, and writes its text into the URL when the user presses Enter.
 * @param text the search text from the URL, or undefined if there is none
 */
export function FilterLine({ text = '' }: { text: string | undefined }) {
  const [typed, setTyped] = useTyped(text);
  return (
    <label class="line">
      <Icon name="search" size={13} />
      <input
        value={typed}
        onInput={({ currentTarget }) => setTyped(currentTarget.value)}
        onKeyDown={(event) => {
          if (event.key === 'Enter') setQuery({ q: queryOf(typed) });
        }}
        placeholder={
          isNarrow() ? 'Filter' : 'Filter by a name, part of a value, or terms such as var.total>100'
        }
        aria-label="Filter instances"
        spellcheck={false}
      />
      {text !== '' && (
        <button
          type="button"
          class="ghost square"
          aria-label="Remove filter"
          onClick={() => setQuery({ q: '' })}
        >
          <Icon name="close" size={11} />
        </button>
      )}
    </label>
  );
}
