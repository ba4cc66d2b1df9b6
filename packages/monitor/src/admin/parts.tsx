/** The components that the screens of the admin page share. */
import { type Identity, IDENTITY_KINDS } from '@grevy/api/identity';
import { containsWords } from '@grevy/api/search';
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { numberText } from '../format/numbers.js';
import { Loading } from '../parts/loading.js';
import type { QueryState } from '../server/use-query.js';
import { toIdentity } from './address.js';
import { useStoredName } from './stored-names.js';
import { formatQueryRejection } from '../format/rejections.js';

const SHOWN_ROWS = 200;
/** The number of rows from which a table has a filter field. A shorter table is easy to scan without a filter. */
const FILTER_FROM_ROWS = 12;

interface PageProps {
  readonly title: string;
  readonly badge?: string | undefined;
  readonly note?: string | undefined;
  readonly actions?: ComponentChildren;
  readonly children: ComponentChildren;
}

export function Page({ title, badge, note, actions, children }: PageProps) {
  useEffect(() => void (document.title = `${title} · Grevy Admin`), [title]);
  return (
    <main class="admin">
      <div class="title-bar">
        <h1 title={title}>
          <bdi>{title}</bdi>
        </h1>
        {badge !== undefined && <span class="soft">{badge}</span>}
        <div class="end">{actions}</div>
      </div>
      {note !== undefined && <p class="note">{note}</p>}
      {children}
    </main>
  );
}

export function Section({
  title,
  action,
  children,
}: {
  title: string;
  action?: ComponentChildren;
  children: ComponentChildren;
}) {
  return (
    <section aria-label={title}>
      <header>
        <h2>{title}</h2>
        {action}
      </header>
      {children}
    </section>
  );
}

export function IdentityLink({ identity }: { identity: Identity }) {
  const name = useStoredName()(identity);
  // The link shows the ID too, unless it equals the name, because names need not be unique and settings and commands use the ID.
  const isIdEvident = name.toLowerCase() === identity.id.toLowerCase();
  return (
    <a href={toIdentity(identity)}>
      <span class="soft">{IDENTITY_KINDS[identity.type].noun}</span> <bdi>{name}</bdi>
      {!isIdEvident && (
        <span class="soft">
          {' '}
          (<bdi>{identity.id}</bdi>)
        </span>
      )}
    </a>
  );
}

/** Renders a query's result once it has loaded, or the error message if the query has failed. */
export function Loaded<Value>({
  query,
  children,
}: {
  query: QueryState<Value>;
  children: (value: Value) => ComponentChildren;
}) {
  if (query.rejection !== undefined) return <p class="nothing">{formatQueryRejection(query.rejection)}</p>;
  return query.value === undefined ? <Loading /> : <>{children(query.value)}</>;
}

export interface Column<Row> {
  readonly title: string;
  readonly cell: (row: Row) => ComponentChildren;
}

interface TableProps<Row> {
  readonly rows: readonly Row[];
  readonly columns: readonly Column<Row>[];
  /** Returns the text of a row that the filter searches. It also serves as the row's key, so it must be unique. */
  readonly textOf: (row: Row) => string;
  readonly action?: (row: Row) => ComponentChildren;
  readonly whenEmpty: string;
  /** Whether the table may show a filter field. Pass false if the rows are only one page of a longer list. */
  readonly hasFilter?: boolean;
}

export function Table<Row>({ rows, columns, textOf, action, whenEmpty, hasFilter = true }: TableProps<Row>) {
  const [filter, setFilter] = useState('');
  if (rows.length === 0) return <p class="nothing">{whenEmpty}</p>;
  const hasWords = containsWords(filter);
  const found = rows.filter((row) => hasWords(textOf(row)));
  return (
    <>
      {hasFilter && (rows.length >= FILTER_FROM_ROWS || filter !== '') && (
        <input
          class="small row-filter"
          aria-label="Filter"
          placeholder="Filter"
          value={filter}
          onInput={({ currentTarget }) => setFilter(currentTarget.value)}
        />
      )}
      <table class="list">
        <thead>
          <tr>
            {columns.map(({ title }) => (
              <th key={title}>{title}</th>
            ))}
            {action !== undefined && <td class="action" />}
          </tr>
        </thead>
        <tbody>
          {found.slice(0, SHOWN_ROWS).map((row) => (
            <tr key={textOf(row)}>
              {columns.map(({ title, cell }) => (
                <td key={title} data-title={title}>
                  {cell(row)}
                </td>
              ))}
              {action !== undefined && <td class="action">{action(row)}</td>}
            </tr>
          ))}
        </tbody>
      </table>
      {found.length === 0 && <p class="nothing">Nothing matches ‘{filter.trim()}’.</p>}
      {found.length > SHOWN_ROWS && (
        <p class="nothing">{numberText(found.length - SHOWN_ROWS)} more. Type a part of the name.</p>
      )}
    </>
  );
}
