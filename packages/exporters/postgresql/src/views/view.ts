/** The descriptions of a view and of a report, from which their SQL is made (ADR 239). */
import { quoteString } from '../schema/quoting.js';

export interface View {
  readonly comment: string;
  readonly query: string;
}

/**
 * A report over a time period. Two PostgreSQL objects are created from it: a function that takes the period, and a view with the
 * report for each month.
 */
export interface Report {
  readonly comment: string;
  /** The indexed column that decides which period a row belongs to. */
  readonly time: { readonly table: string; readonly column: string };
  /**
   * The result's columns and their types. They must not change, because PostgreSQL cannot replace a function with one that has
   * other columns.
   */
  readonly columns: Readonly<Record<string, string>>;
  /**
   * Returns the report's SQL.
   * @param isInPeriod returns the period condition on the column `time` for a table alias
   */
  query(isInPeriod: (alias: string) => string): string;
}

/**
 * Returns the SQL that creates a view. It sets `security_invoker`, because the view would otherwise use its owner's privileges
 * and bypass the reader's row-level security.
 */
export function viewStatements(name: string, { comment, query }: View): string[] {
  return [
    `CREATE OR REPLACE VIEW ${name} WITH (security_invoker = true) AS${query}`,
    `COMMENT ON VIEW ${name} IS ${quoteString(comment)}`,
  ];
}

/**
 * Returns the SQL that creates a report's function. Its body is in `BEGIN ATOMIC`, so the caller's `search_path` does not matter.
 * PostgreSQL inlines such a function, and applies a condition on the process or the tenant before it aggregates.
 */
export function reportStatements(name: string, report: Report): string[] {
  const { comment, time, columns } = report;
  const signature = `${name}(period_start timestamptz, period_end timestamptz)`;
  const result = Object.entries(columns).map(([column, type]) => `${column} ${type}`);
  const query = report.query(
    (alias) => `${alias}.${time.column} >= period_start AND ${alias}.${time.column} < period_end`,
  );
  return [
    `CREATE OR REPLACE FUNCTION ${signature}\nRETURNS TABLE (${result.join(', ')})\nLANGUAGE sql STABLE PARALLEL SAFE BEGIN ATOMIC${query};\nEND`,
    `COMMENT ON FUNCTION ${signature} IS ${quoteString(comment)}`,
    ...viewStatements(`${name}_by_month`, byMonth(name, report)),
  ];
}

/**
 * Returns a view that runs the report for each month. A filter on `month` then skips other months entirely, whereas a plain GROUP
 * BY would need an expression index for that.
 */
function byMonth(name: string, { time: { table, column } }: Report): View {
  const monthOf = (aggregate: string) =>
    `(SELECT date_trunc('month', ${aggregate}(${column}) AT TIME ZONE 'UTC') FROM ${table})`;
  return {
    comment: `The rows of the function ${name} for each month in UTC.`,
    query: `
      SELECT first_day::date AS month, report.*
      FROM generate_series(${monthOf('min')}, ${monthOf('max')}, interval '1 month') first_day
      CROSS JOIN LATERAL ${name}(first_day AT TIME ZONE 'UTC', (first_day + interval '1 month') AT TIME ZONE 'UTC') report`,
  };
}

export const OF_PROCESS = { tenant_id: 'text', process_id: 'text' };
export const OF_ELEMENT = { ...OF_PROCESS, element_id: 'text', element_name: 'text' };
