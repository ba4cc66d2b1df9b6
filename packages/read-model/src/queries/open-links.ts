/**
 * Finds the form versions and called process versions that running instances currently use, including those inside their called
 * instances.
 */
import type { OpenLink } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import type { Database } from '../storage/sqlite.js';
import { ACTIVE } from '../storage/states.js';
import { isVisible, keyTextOf } from './result-rows.js';

interface LinkRow extends Omit<OpenLink, 'key'> {
  readonly root: number;
  /** The key of one of the process instances in which the element is active. */
  readonly owner: number;
  readonly target: number;
}

const LINKS = `
  WITH RECURSIVE tree (root, key, parent, parentElement, definition) AS (
    SELECT value, value, NULL, NULL, NULL FROM json_each(?)
    UNION ALL SELECT tree.root, c.key, c.parent, c.parentElement, c.definition
    FROM tree CROSS JOIN processInstances c INDEXED BY instancesByParent ON c.parent = tree.key WHERE c.state = ${ACTIVE}),
  links (root, owner, element, kind, target) AS (
    SELECT tree.root, tree.key, t.element, 'form', t.form
    FROM tree CROSS JOIN userTasks t INDEXED BY userTasksByInstance ON t.instance = tree.key WHERE t.endedMs IS NULL AND t.form IS NOT NULL
    UNION ALL SELECT tree.root, tree.parent, i.element, 'process', tree.definition
    FROM tree CROSS JOIN elementInstances i ON i.key = tree.parentElement)
  SELECT l.root, iif(l.owner = l.root, NULL,
      (SELECT p.processId FROM processInstances o CROSS JOIN processes p ON p.id = o.process WHERE o.key = l.owner)) AS calledProcessId,
    e.elementId, l.kind, l.target, min(l.owner) AS owner
  FROM links l CROSS JOIN elements e ON e.id = l.element
  GROUP BY 1, 2, 3, 4, 5 ORDER BY 1, 2, 3, 4, 5`;

/**
 * Returns the form versions and called process versions that each instance currently uses, sorted and without duplicates. Those
 * inside a called instance are left out if the user may not read that instance.
 */
export function openLinksOf(
  database: Database,
  instances: readonly number[],
  access: Access,
): ReadonlyMap<number, readonly OpenLink[]> {
  const byInstance = new Map<number, OpenLink[]>();
  for (const { root, owner, target, ...link } of database
    .prepare<LinkRow>(LINKS)
    .all(JSON.stringify(instances))) {
    if (owner !== root && !isVisible(database, keyTextOf(owner), access)) continue;
    byInstance.set(root, [...(byInstance.get(root) ?? []), { ...link, key: keyTextOf(target) }]);
  }
  return byInstance;
}
