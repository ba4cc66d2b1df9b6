/**
 * Finds the variables that finished elements may have computed from a value which is now being corrected (spec 13 §9.7). The
 * engine does not record where values came from, so this is derived from the model.
 */
import { type FlowNode, mappedTargetsOf, type VariableMapping } from '@grevy/bpmn';
import { type Key, memoize } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import type { Processing } from '../../kernel/processing.js';
import type { ChangedScope } from '../plan/changed-scope.js';
import { differencesOf } from '../differences.js';
import { localValue, treeOf } from '../parsed-variables.js';
import type { ChangedLoop } from '../plan/changed-loop.js';
import { mayReadVariable } from './decision-inputs.js';
import { type Link, linksOfExpression, linksOfTarget, WHOLE } from '../links.js';
import { containersOf, nodesInside } from '../model-reads.js';
import { type Influence, influenceOn, type ReachedVariable } from '../plan/reached-variables.js';
import { unfinishedStepsIn } from './unfinished-steps.js';

export interface EarlierResult {
  readonly name: string;
  /** The element that computes the variable. */
  readonly elementId: string;
  /** Whether the correction gives one of this result's inputs a different value, as opposed to setting the same value again. */
  readonly isChanged: boolean;
  /**
   * Whether the result may depend on a changed value, but need not. This is the case if none of the element's own expressions
   * reads the value, but a worker, a decision or a function may have.
   */
  readonly isUncertain: boolean;
}

type Influences = ReadonlyMap<string, Influence>;

const COMPUTED: Influence = { parts: [WHOLE], isRepeated: false };

/**
 * Returns the paths within a variable whose values differ after the correction. If a whole object is replaced, only its differing
 * fields are returned.
 */
const changeOf = memoize(({ scope, previous, value, parts, stale }: ReachedVariable): Influence => {
  const differences = differencesOf(treeOf(scope.processing, previous), treeOf(scope.processing, value));
  return { parts: stale ? parts : Array.from(differences, ({ path }) => ({ path })), isRepeated: false };
});

function changesIn({ reached }: ChangedScope): Influences {
  return new Map([...reached].map(([name, variable]) => [name, changeOf(variable)]));
}

/**
 * Returns the scope's local variables that its inner elements may have computed from changed variables, directly or indirectly.
 */
export function earlierResultsIn(
  changed: ChangedScope,
  loops: ReadonlyMap<Key, ChangedLoop>,
): readonly EarlierResult[] {
  const { scope, reached } = changed;
  if (!('startEvents' in scope.element || scope.element.elementType === 'AD_HOC_SUB_PROCESS')) return [];
  const changes = changesIn(changed);
  const isUntouched = (key: Key, inner: FlowNode) =>
    loops.get(key)?.finishedRows.length === 0 && influenceOn(inputsOf(inner), reached) === undefined;
  const unfinished = new Set(unfinishedStepsIn(scope, isUntouched));
  const indexes = [...unfinished].map(({ elementIndex }) => elementIndex);
  const [all = [], ofChanges = []] = [reached, changes].map((influences) => {
    const parts = [...influences].map(([name, influence]) => [name, idOf(influence)]);
    const id = JSON.stringify([scope.value.processDefinitionKey, scope.element.elementIndex, parts, indexes]);
    const known = resultsByChange(scope.processing);
    const results = known.get(id) ?? possibleResultsIn(scope, influences, unfinished);
    known.set(id, results);
    return results;
  });
  return all
    .filter(([name]) => localValue(scope, name) !== undefined)
    .map(([name, node]) => ({
      name,
      elementId: node.id,
      isChanged: ofChanges.some(([each]) => each === name),
      isUncertain: !namesChangedPart(node, changes),
    }));
}

/**
 * Returns the output collection of a running multi-instance activity as a possibly outdated result, if its finished iterations
 * may have used a value that the correction changes.
 */
export function finishedItemsResult(
  changed: ChangedScope,
  loop: ChangedLoop | undefined,
): readonly EarlierResult[] {
  const { processing, element, key } = changed.scope;
  if (element.elementType !== 'MULTI_INSTANCE_BODY' || element.loop.output === undefined) return [];
  if (processing.state.instanceOf(key).completedChildren === 0) return [];
  const inputs = nodesInside(changed.scope).flatMap(inputsOf);
  const hasEditedRow = loop !== undefined && loop.finishedRows.length > 0;
  if (!hasEditedRow && influenceOn(inputs, changed.reached) === undefined) return [];
  const isChanged = hasEditedRow || influenceOn(inputs, changesIn(changed)) !== undefined;
  return [{ name: element.loop.output.collection, elementId: element.id, isChanged, isUncertain: true }];
}

function namesChangedPart(node: FlowNode, changes: Influences): boolean {
  const script = 'script' in node ? linksOfExpression(node.script.expression) : [];
  const mapped = [node.outputMappings, 'script' in node ? node.inputMappings : undefined].flatMap(
    mappedTargetsOf,
  );
  return [...script, ...mapped.flatMap(linksOfTarget)].some((link) =>
    influenceOn([{ ...link, at: [], passes: true }], changes)?.parts.some(
      ({ path }) => link.passes || path.every((step) => typeof step === 'number'),
    ),
  );
}

type Results = readonly (readonly [name: string, node: FlowNode])[];

/**
 * Caches which results of earlier elements a variable change may affect. The iterations of a multi-instance activity mostly see
 * the same change, so they share one cache entry.
 */
const resultsByChange = memoize((_processing: Processing) => new Map<string, Results>());
const idOf = memoize(({ parts }: Influence) => JSON.stringify(parts));

function possibleResultsIn(
  scope: ElementContext,
  reached: Influences,
  unfinished: ReadonlySet<FlowNode>,
): Results {
  const nodes = nodesInside(scope).filter((node) => !unfinished.has(node));
  const influenced = new Map<string, Influence>(reached);
  const results: Results[number][] = [];
  for (let known = 0; known < influenced.size;) {
    known = influenced.size;
    for (const node of nodes) {
      for (const name of resultsOf(scope, node, influenced)) {
        if (influenced.has(name)) continue;
        influenced.set(name, COMPUTED);
        results.push([name, node]);
      }
    }
  }
  return results;
}

function resultsOf(
  scope: ElementContext,
  node: FlowNode,
  influenced: ReadonlyMap<string, Influence>,
): readonly string[] {
  const reads = (links: readonly Link[]) => influenceOn(links, influenced) !== undefined;
  const around = [node, ...containersOf(node)];
  // The model does not show which inputs a worker uses, so its result counts as affected if any input is. A decision's result is
  // also affected if the decision may read a changed variable.
  const isInfluenced =
    around.some((each) => reads(inputsOf(each))) ||
    ('calledDecision' in node &&
      [...influenced].some(([name, { parts }]) =>
        mayReadVariable(scope, node.calledDecision.decisionId, name, parts),
      ));
  const outputs = mappedTargetsOf(node.outputMappings).filter(
    (each) => isInfluenced || reads(linksOfTarget(each)),
  );
  const mapsResult = node.outputMappings !== undefined;
  const own = [
    'script' in node && !mapsResult && isInfluenced ? node.script.resultVariable : undefined,
    'calledDecision' in node && !mapsResult && isInfluenced ? node.calledDecision.resultVariable : undefined,
    'loop' in node && isInfluenced ? node.loop.output?.collection : undefined,
    ...(mapsResult ? [] : returnedInputsOf(node, reads)),
  ];
  return [...outputs.map(({ name }) => name), ...own.flatMap((name) => name ?? [])];
}

/**
 * Returns the names of a call activity's inputs that depend on a changed value. The called process hands all its variables back
 * when it completes, including these inputs, so they also count as results of the call activity.
 */
function returnedInputsOf(node: FlowNode, reads: (links: readonly Link[]) => boolean): readonly string[] {
  if (node.elementType !== 'CALL_ACTIVITY' || !node.propagateAllChildVariables) return [];
  const names: string[] = [];
  for (const { flowScope, inputMappings } of [...containersOf(node).toReversed(), node]) {
    const loop = 'loop' in flowScope ? flowScope.loop : undefined;
    if (loop?.inputElement !== undefined && reads(linksOfExpression(loop.inputCollection)))
      names.push(loop.inputElement);
    for (const target of mappedTargetsOf(inputMappings))
      if (reads(linksOfTarget(target))) names.push(target.name);
  }
  return names;
}

function inputsOf(node: FlowNode): readonly Link[] {
  const ofMappings = (mapping: VariableMapping | undefined) =>
    mappedTargetsOf(mapping).flatMap(linksOfTarget);
  return [
    ...ofMappings(node.inputMappings),
    ...('script' in node ? linksOfExpression(node.script.expression) : []),
    ...('loop' in node ? linksOfExpression(node.loop.inputCollection) : []),
    ...('loop' in node ? inputsOf(node.innerActivity) : []),
  ];
}
