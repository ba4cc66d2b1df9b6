/**
 * Reports conditions of an exclusive gateway that can both be true, so that only the order of the flows in the file decides
 * between them.
 */
import { DATA_FLOW_LIMITS } from '../../limits.js';
import type { ExclusiveGateway } from '../../model/elements.js';
import { Budget } from '../budget.js';
import { formatCase, type ShapeOf } from '../conditions/case-search.js';
import { branchesOf } from '../conditions/condition.js';
import { Overlaps, type Overlap } from '../conditions/overlaps.js';
import type { DataFlow } from '../data-flow.js';
import type { ElementData } from '../element-data.js';
import { orElse, type Shape } from '../shape.js';
import type { Mistake } from './mistake.js';

export function* overlappingConditions(flow: DataFlow): Generator<Mistake> {
  // This check has a work budget of its own, and begins with the smallest gateways. A huge gateway therefore cannot use up the
  // budget that other gateways or other checks need.
  const budget = new Budget();
  const gateways = flow.models.elements
    .flatMap((by) => (by.element.elementType === 'EXCLUSIVE_GATEWAY' ? { by, gateway: by.element } : []))
    .filter(({ gateway }) => branchesOf(gateway).length > 1)
    .sort((a, b) => a.gateway.outgoing.length - b.gateway.outgoing.length);
  for (const { by, gateway } of gateways) {
    const place = { file: by.file, xml: by.xml };
    const overlaps = new Overlaps(gateway, budget, declaredShapesAt(by, flow));
    for (const overlap of overlaps.all()) {
      const message = `${formatOverlap(overlap, gateway)} ${formatRemedy(overlap)}`;
      yield { kind: 'overlapping-conditions', place, message, isCertain: overlap.isProven };
    }
    if (overlaps.isComplete) continue;
    const message = 'The analysis has reached a limit, so not all conditions of this gateway were compared.';
    yield { kind: 'incomplete', place, message };
  }
}

/**
 * Returns the types that the contract gives the variables at an element. Without a contract, none is known, because a worker can
 * write any value.
 */
function declaredShapesAt(by: ElementData, flow: DataFlow): ShapeOf {
  const shapes = new Map<string, Shape>();
  return (path) => {
    if (flow.models.contract === undefined || flow.models.budget.isExhausted) return undefined;
    const [name = '', ...fields] = path.split('.');
    const shape = shapes.get(name) ?? flow.valueAt(name, flow.positionOf(by, 'active')).shape;
    shapes.set(name, shape);
    return fields.reduce<Shape | undefined>((owner, key) => {
      const field = owner?.scalars.has('unknown') === true ? undefined : owner?.object?.fields.get(key);
      return field?.isOptional === true ? orElse(field.shape, 'null') : field?.shape;
    }, shape);
  };
}

function formatOverlap(
  { yielding, preferred, isProven, example, taken }: Overlap,
  { outgoing }: ExclusiveGateway,
): string {
  const inFileOrder = outgoing
    .filter((flow) => [yielding, preferred, taken].includes(flow))
    .map(({ id }) => `'${id}'`)
    .reverse();
  const last = inFileOrder.pop() ?? '';
  const subject = `The conditions of ${inFileOrder.join(', ')} and ${last}`;
  const all = inFileOrder.length === 1 ? 'both' : 'all';
  const values = example && formatCase(example);
  const isShown = values !== undefined && values.length <= DATA_FLOW_LIMITS.maxQuotedLength;
  const overlap = isShown
    ? `are ${all} true ${values === '' ? 'for any values' : `when ${values}`}${isProven ? '' : ', if these values can occur together'}`
    : `${isProven ? 'can' : 'may'} ${all} be true`;
  return `${subject} ${overlap}. Grevy then ${taken ? 'takes' : 'prefers'} ${last}, because the last flow in the file wins.`;
}

function formatRemedy({ yielding, preferred, suggestion }: Overlap): string {
  const [own, other] = [`'${yielding.id}'`, `'${preferred.id}'`];
  if (suggestion === null)
    return `Other flows cover every case of ${own}, so change or remove one of the conditions.`;
  const aim = `To make them exclusive, with priority for ${other},`;
  return suggestion === undefined || suggestion.length > DATA_FLOW_LIMITS.maxQuotedLength
    ? `${aim} let the condition of ${own} be false wherever that of another flow is true.`
    : `${aim} change the condition of ${own} to \`=${suggestion}\`.`;
}
