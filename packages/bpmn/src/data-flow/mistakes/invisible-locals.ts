/**
 * Finds reads of a local variable that looks visible in the diagram, but is outside the scope in which the engine evaluates the
 * read.
 */
import type { ProcessElement } from '../../model/elements.js';
import type { DataFlow, PlacedRead } from '../data-flow.js';
import type { ElementData, ModelText } from '../element-data.js';
import { withFlowScopes } from '../reachability.js';
import { correlatesOutsideOfActivity, stageOfText } from '../stages.js';
import type { Mistake } from './mistake.js';
import { isMappingOfUnknownResult } from './unknown-writers.js';

interface InvisibleLocal {
  readonly message: string;
  /**
   * Whether the local variable belongs to a multi-instance activity. If false, an input mapping creates it. The read may then be
   * correct after all, because a client may set a process variable of the same name.
   */
  readonly isOfLoop: boolean;
}

const OF_HANDLER =
  'a compensation handler sees the variables of its throw event. Keep the value in an outer variable, such as an output collection';
const OF_LOOP =
  'a boundary event belongs to the whole loop. For an event of each item, put both elements into a multi-instance sub-process';
const OF_KEY =
  "in a model of this platform version, a boundary event's correlation key sees only the variables around its activity";

export function* invisibleLocals(flow: DataFlow): Generator<Mistake> {
  const reported = new Set<string>();
  for (const placed of flow.reads) {
    const { read, place } = placed;
    const local = invisibleLocalOf(placed, flow);
    if (local === undefined || read.kind !== 'variable' || read.isGuarded) continue;
    const isProven = read.value?.presence === 'missing';
    const id = JSON.stringify([place.file, placed.by?.element.id, read.name]);
    if (reported.has(id) || flow.models.budget.isExhausted || (!isProven && isMappingOfUnknownResult(placed)))
      continue;
    reported.add(id);
    const isUnproven = !isProven || read.isConditional;
    yield {
      kind: 'unwritten',
      place,
      message: local.message,
      isCertain: isProven || local.isOfLoop,
      isUnproven,
    };
  }
}

export function invisibleLocalOf({ read, by, text }: PlacedRead, flow: DataFlow): InvisibleLocal | undefined {
  if (by === undefined || read.kind !== 'variable' || read.found !== undefined || read.mayBeField)
    return undefined;
  const { name, value } = read;
  if (value !== undefined && value.isStored !== true) return undefined;
  for (const [element, reason] of hiddenElementsOf(by, text, flow)) {
    const owner = flow.dataOf(element);
    if (owner === undefined || !flow.models.budget.spend(owner.assignments.length / 8)) continue;
    const loop = 'flowScope' in element && 'loop' in element.flowScope ? element.flowScope.loop : undefined;
    const isOfLoop =
      loop !== undefined && ['loopCounter', loop.inputElement, loop.output?.elementVariable].includes(name);
    const inputs = owner.assignments.filter(({ kind, variable }) => kind === 'input' && variable === name);
    if (isOfLoop || inputs.some(({ source }) => source.feel?.trim() !== name))
      return {
        isOfLoop,
        message: `The variable '${name}' is local to '${element.id}', and is null here: ${reason}.`,
      };
  }
  return undefined;
}

function* hiddenElementsOf(
  by: ElementData,
  text: ModelText | undefined,
  { compensationHandlers }: DataFlow,
): Generator<readonly [ProcessElement, reason: string]> {
  const { element } = by;
  if ('attachedTo' in element && text !== undefined && stageOfText(by, text) === 'active') {
    if ('innerActivity' in element.attachedTo) yield [element.attachedTo.innerActivity, OF_LOOP];
    else if (correlatesOutsideOfActivity(by, text)) yield [element.attachedTo, OF_KEY];
  }
  for (const handler of withFlowScopes(element)) {
    const activity = compensationHandlers.get(handler)?.activity;
    for (const each of activity === undefined ? [] : withFlowScopes(activity)) yield [each, OF_HANDLER];
  }
}
