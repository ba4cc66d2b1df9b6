/** A note above the instance list that says how the search words were matched, and how many instances were searched. */
import { setQuery } from '../address.js';
import { counted, numberText } from '../format/numbers.js';
import type { FoundInstances } from './use-found-instances.js';

const NARROW_IT = 'add a word, or filter by state, process or start date';

export function SearchNote({ found, line }: { found: FoundInstances; line: string }) {
  const note = noteOf(found);
  return note === undefined && !found.hasOmitted ? null : (
    <p class="search-note" role="status">
      {note}
      {found.hasOmitted && (
        <>
          {' '}
          Each case is listed once.{' '}
          <button type="button" class="link" onClick={() => setQuery({ q: `${line} process:*` })}>
            List its called instances too
          </button>
        </>
      )}
    </p>
  );
}

function noteOf({ exact, wider, widerKeys, isWiderPending }: FoundInstances): string | undefined {
  const searched = wider?.valueSearch?.searchedInstances ?? 0;
  if (isWiderPending) {
    return wider === undefined
      ? 'Searching parts of values…'
      : `Still searching parts of values, after ${counted(searched, 'instance')}…`;
  }
  if (wider === undefined) {
    return exact?.caseSearch?.isComplete === false
      ? `Only the newest instances were searched. To find older ones, ${NARROW_IT}.`
      : undefined;
  }
  const reach =
    wider.caseSearch?.isComplete === true
      ? `Searched parts of values in ${searched > 1 ? 'all ' : ''}${counted(searched, 'instance')}.`
      : `Searched parts of values in only ${counted(searched, 'instance')}, running and recent ones first. To find others, ${NARROW_IT}.`;
  const exactCount = exact?.total ?? 0;
  if (exactCount === 0 || widerKeys.length === 0) return reach;
  const first =
    exactCount === 1 ? 'The first instance matches' : `The first ${numberText(exactCount)} instances match`;
  return `${first} exactly. ${reach}`;
}
