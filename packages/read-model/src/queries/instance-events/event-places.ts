/**
 * Finds the element that each event in an instance's timeline belongs to, and the multi-instance iterations and call activities
 * that enclose it.
 */
import type { EventScope, InstanceEvent } from '@grevy/api';
import { BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import type { ElementInstanceRow } from '../../entities/element-instances/row.js';
import { MAX_SCOPES_OF_EVENT } from '../../limits.js';
import type { Database } from '../../storage/sqlite.js';
import { rowsByInstance } from '../../storage/variables/relations.js';
import type { CallTree, TreeInstance } from './call-tree.js';
import type { EventFacts } from './event-facts.js';

type Subject = EventFacts & { readonly instance: TreeInstance };

interface Element extends Pick<ElementInstanceRow, 'key' | 'instance' | 'scope' | 'element' | 'type'> {
  readonly elementId: string;
  readonly name: string;
  readonly isItem: number;
}

const NAME = `coalesce(nullif(trim(m.name), ''), m.elementId) AS name`;

const ELEMENT = `SELECT e.key, e.instance, e.scope, e.element, e.type, m.elementId, ${NAME},
    coalesce(around.type = ${BPMN_ELEMENT_TYPES.indexOf('MULTI_INSTANCE_BODY')}, 0) AS isItem
  FROM elementInstances e CROSS JOIN elements m ON m.id = e.element LEFT JOIN elementInstances around ON around.key = e.scope
  WHERE e.key = ?`;

/**
 * Selects the `loopCounter` variable of each iteration of a multi-instance activity. Counting the iterations would give wrong
 * numbers if an import or a gap in the history has left some out. The variable's first value is read, because the model may
 * overwrite it.
 */
const LOOP_COUNTERS = `SELECT scope, coalesce((SELECT value FROM formerValues WHERE variable = v.key ORDER BY since LIMIT 1), value) AS value
  FROM ${rowsByInstance('v')}
  WHERE instance IN (SELECT value FROM json_each(?)) AND +name = (SELECT id FROM names WHERE name = 'loopCounter')
    AND scope IN (SELECT value FROM json_each(?))`;

export function placesOf(
  database: Database,
  tree: CallTree,
  subjects: readonly Subject[],
): readonly Pick<InstanceEvent, 'element' | 'scopes'>[] {
  const known = new Map<number, Element | undefined>();
  const elementOf = (key: number | null | undefined) => {
    if (key === null || key === undefined) return undefined;
    if (!known.has(key)) known.set(key, database.prepare<Element>(ELEMENT).get(key));
    return known.get(key);
  };
  const callOf = (instance: number) =>
    instance === tree.top ? undefined : elementOf(tree.instances.get(instance)?.parentElement);
  const scopesOf = (own: Element | undefined, instance: number) => {
    const scopes: Element[] = [];
    let next = elementOf(own?.scope) ?? callOf(instance);
    for (
      ;
      next !== undefined && scopes.length < MAX_SCOPES_OF_EVENT;
      next = elementOf(next.scope) ?? callOf(next.instance)
    )
      if (next.isItem === 1 || BPMN_ELEMENT_TYPES[next.type] === 'CALL_ACTIVITY') scopes.unshift(next);
    return scopes.filter(({ element }) => !tree.hiddenElements.has(element));
  };
  const found = subjects.map(({ elementInstance, element, instance }) => {
    const own = elementOf(elementInstance);
    return { own, element: element ?? own?.element, scopes: scopesOf(own, instance.key) };
  });
  const items = [...known.values()].flatMap((each) => (each?.isItem === 1 ? each : []));
  const counters =
    items.length === 0
      ? []
      : database
          .prepare<{ scope: number; value: string }>(LOOP_COUNTERS)
          .all(
            JSON.stringify(items.map(({ instance }) => instance)),
            JSON.stringify(items.map(({ key }) => key)),
          );
  const numbers = new Map(
    counters.map(({ scope, value }) => [scope, /^\d{1,9}$/.test(value) ? Number(value) : null]),
  );
  const scopeOf = ({ key, name }: Element): EventScope => ({ name, item: numbers.get(key) ?? null });
  return found.map(({ own, element = null, scopes }) => {
    const named = database
      .prepare<{ id: string; name: string; type: string | null }>(
        `SELECT elementId AS id, ${NAME}, type FROM elements m WHERE m.id = ?`,
      )
      .get(element !== null && tree.hiddenElements.has(element) ? null : element);
    const isOwn = own !== undefined && own.elementId === named?.id;
    const type = (isOwn ? BPMN_ELEMENT_TYPES[own.type] : named?.type) ?? 'UNSPECIFIED';
    const around =
      own?.isItem === 1 && !isOwn && !tree.hiddenElements.has(own.element) ? [...scopes, own] : scopes;
    return {
      element: named === undefined ? null : { ...named, type, item: isOwn ? scopeOf(own).item : null },
      scopes: around.map(scopeOf),
    };
  });
}
