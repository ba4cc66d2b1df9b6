// The Grafana dashboard on the history in PostgreSQL, and its queries as Grafana sends them.
import { readFileSync } from 'node:fs';

export const HISTORY_DASHBOARD = JSON.parse(
  readFileSync(new URL('../../../docs/reference/history-dashboard.json', import.meta.url), 'utf8'),
);

/**
 * @param view `{ from, to, intervalMs, variables }`
 * @throws for a variable without the format `sqlstring`, and for any other macro
 */
export function expandedQuery(sql, { from, to, intervalMs, variables }) {
  const quoted = (text) => `'${text.replaceAll("'", "''")}'`;
  const replacements = {
    '$__timeFrom()': quoted(from.toISOString()),
    '$__timeTo()': quoted(to.toISOString()),
    $__interval_ms: String(intervalMs),
    ...Object.fromEntries(
      Object.entries(variables).map(([name, value]) => [`\${${name}:sqlstring}`, quoted(value)]),
    ),
  };
  return sql.replaceAll(/\$\{.*?\}|\$\w+(\(\))?|\[\[.*?\]\]/g, (found) => {
    if (!Object.hasOwn(replacements, found)) throw new Error(`The dashboard must not use ${found}.`);
    return replacements[found];
  });
}
