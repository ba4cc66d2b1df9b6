// The queries of the alert rules and the dashboard, and what they need of a scrape.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';

const FOLDER = new URL('../../../container/chart/monitoring/', import.meta.url);

export const ALERTS_FILE = fileURLToPath(new URL('alerts.yaml', FOLDER));
export const ALERTS = parse(readFileSync(ALERTS_FILE, 'utf8')).groups.flatMap(({ rules }) => rules);
export const DASHBOARD = JSON.parse(readFileSync(new URL('dashboard.json', FOLDER), 'utf8'));
export const PANEL_QUERIES = DASHBOARD.panels.flatMap(({ targets = [] }) => targets);

/** Prometheus adds them. */
const OF_PROMETHEUS = ['up', 'namespace', 'job', 'instance'];
/**
 * Only a server with the export to PostgreSQL, with a missing exporter, with TLS or under overload has these, and the tests of
 * those features read them.
 */
const OPTIONAL = [
  'grevy_postgresql_blocked',
  'grevy_exporter_missing',
  'grevy_certificate_overdue_timestamp_seconds',
  'grevy_shed_starts_seconds',
  'grevy_rejected_starts_seconds',
];
/** An operator records it, to end the alert of a cluster that was removed on purpose. */
const OF_OPERATOR = ['grevy_cluster_removed'];
const KEYWORDS = ['and', 'or', 'unless', 'bool', 'offset', 'sum', 'avg', 'min', 'max', 'count'];
const LABEL_LIST = /\b(?:by|on|without|ignoring|group_left|group_right) \(([^)]*)\)/g;
/** The match ignores these labels because only its left side has them. */
const MANY_TO_ONE = /\bignoring \(([^)]*)\) group_left/g;

const captures = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found]) => found);

/** The metrics and labels that a query, its legend or its summary names and that these scrapes lack. */
export function missingIn(scrapes: string): readonly string[] {
  const labelsOf = new Map<string, string[]>();
  for (const [, name, labels = ''] of scrapes.matchAll(/^(\w+)(?:\{(.*)\})? /gm)) {
    labelsOf.set(name, [...(labelsOf.get(name) ?? []), ...captures(labels, /(\w+)="/g)]);
  }
  const queries = [
    ...ALERTS.map(({ expr, annotations }) => [expr, captures(annotations.summary, /\$labels\.(\w+)/g)]),
    ...PANEL_QUERIES.map(({ expr, legendFormat = '' }) => [expr, captures(legendFormat, /\{\{(\w+)\}\}/g)]),
    ...DASHBOARD.templating.list.filter(({ type }) => type === 'query').map(({ query }) => [query, []]),
  ];
  const missing = queries.flatMap(([query, shown]) => {
    const bare = query.replace(LABEL_LIST, '').replace(/\{[^}]*\}|\[[^\]]*\]/g, '');
    const metrics = captures(bare, /\b([a-z]\w*)\b(?!\()/g).filter(
      (word) => !KEYWORDS.includes(word) && !OF_PROMETHEUS.includes(word),
    );
    const grouped = captures(query, LABEL_LIST).flatMap((list) => captures(list, /(\w+)/g));
    // The labels of a selector are needed only by the metric that stands before it.
    const selectedBy = (metric: string) =>
      captures(query, new RegExp(`\\b${metric}\\{([^}]*)\\}`, 'g')).flatMap((selector) =>
        captures(selector, /(\w+)(?:=~?|!=|!~)"/g),
      );
    if (metrics.length === 0) return [`a metric in ${query}`];
    const onlyLeft = captures(query, MANY_TO_ONE).flatMap((list) => captures(list, /(\w+)/g));
    return metrics.flatMap((metric, index) =>
      labelsOf.has(metric)
        ? [...shown, ...grouped, ...selectedBy(metric)]
            .filter((label) => !OF_PROMETHEUS.includes(label))
            .filter((label) => index === 0 || !onlyLeft.includes(label))
            .filter((label) => !labelsOf.get(metric).includes(label))
            .map((label) => `${metric}{${label}}`)
        : [metric],
    );
  });
  return [...new Set(missing)].filter((metric) => ![...OPTIONAL, ...OF_OPERATOR].includes(metric));
}
