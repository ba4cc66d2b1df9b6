/** The filter of the audit log by user, time and process. It is kept in the URL, so that the view can be shared. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { setQuery, useAddress } from '../address.js';
import { fieldValueOf } from '../format/times.js';
import { Select } from '../parts/select.js';
import { useNames } from '../people/names.js';

const FIELDS = ['actorId', 'processDefinitionId', 'from', 'to'] as const;

/** Returns the filter from the page's URL, as query parameters for `/grevy/audit-groups`. */
export function useAuditFilter(): URLSearchParams {
  const { query } = useAddress();
  return new URLSearchParams([...query].filter(([name]) => FIELDS.some((field) => field === name)));
}

interface AuditFilterProps {
  readonly filter: URLSearchParams;
  /** The usernames that the user field suggests. Any other name may be typed too. */
  readonly actors: readonly string[];
  /** The names of the processes, keyed by process ID. */
  readonly processNames: ReadonlyMap<string, string>;
}

export function AuditFilter({ filter, actors, processNames }: AuditFilterProps) {
  const names = useNames();
  const processId = filter.get('processDefinitionId') ?? '';
  const processes = new Map([['', 'All processes'], ...processNames]);
  if (!processes.has(processId)) processes.set(processId, processId);
  return (
    <div class="audit-filter" role="search" aria-label="Audit log filter">
      <label class="check">
        <span>User</span>
        <input
          type="search"
          list="audit-actors"
          placeholder="Anyone"
          autocapitalize="none"
          key={filter.get('actorId')}
          defaultValue={filter.get('actorId') ?? ''}
          onChange={({ currentTarget }) => setQuery({ actorId: currentTarget.value.trim() })}
        />
        <datalist id="audit-actors">
          {actors.map((actor) => (
            <option key={actor} value={actor} label={names.user(actor)} />
          ))}
        </datalist>
      </label>
      <label class="check">
        <span>Process</span>
        <Select
          label="Process"
          options={[...processes]}
          value={processId}
          onChange={(processDefinitionId) => setQuery({ processDefinitionId })}
        />
      </label>
      <TimeLimit label="From" name="from" filter={filter} />
      <TimeLimit label="To" name="to" filter={filter} />
      {filter.size > 0 && (
        <button
          type="button"
          class="link"
          onClick={() => setQuery(Object.fromEntries(FIELDS.map((name) => [name, ''])))}
        >
          Clear
        </button>
      )}
    </div>
  );
}

/**
 * An input for the start or end of the period. The URL holds the time in UTC, and the input shows it in the browser's time zone.
 */
function TimeLimit({ label, name, filter }: { label: string; name: 'from' | 'to'; filter: URLSearchParams }) {
  const ms = Date.parse(filter.get(name) ?? '');
  const set = (local: string) => setQuery({ [name]: local === '' ? '' : new Date(local).toISOString() });
  const ref = useRef<HTMLInputElement>(null);
  // The input's value is set only when it changes. Setting it on every render would erase a half-typed date whenever the log is
  // updated.
  const shown = Number.isNaN(ms) ? '' : fieldValueOf(new Date(ms));
  useLayoutEffect(() => {
    if (ref.current !== null && ref.current.value !== shown) ref.current.value = shown;
  }, [shown]);
  return (
    <label class="check">
      <span>{label}</span>
      <input
        ref={ref}
        type="datetime-local"
        max="9999-12-31T23:59"
        onChange={({ currentTarget }) => set(currentTarget.value)}
      />
    </label>
  );
}
