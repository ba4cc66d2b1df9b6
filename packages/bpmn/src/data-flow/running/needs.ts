/** Lists the variables that the models read and that workers need, each with the writes that can supply it. */
import { propertyOf } from '@grevy/forms';
import type { ExecutableProcess } from '../../model/elements.js';
import type { ContractFlow } from '../contract-flow.js';
import type { Point } from '../control-flow.js';
import type { PlacedRead } from '../data-flow.js';
import { textIn } from '../decision-variables.js';
import type { ElementData } from '../element-data.js';
import type { Exchange } from '../exchanges.js';
import { guardsIn, type Origins } from '../origins.js';
import type { Position } from '../reaching-writes.js';
import type { Place, Value } from '../scope.js';
import type { Shape } from '../shape.js';
import type { Write } from '../variable.js';
import { positionOfInput } from '../violations/unmet-needs.js';
import { expectsAbsence, toleratesNull } from '../violations/wrong-reads.js';

export interface Need {
  /** Identifies the need by element and variable, so it is the same in all versions. */
  readonly key: string;
  readonly name: string;
  readonly by: ElementData;
  readonly place: Place;
  /** The point in the process flow at which the variable is needed. */
  readonly point: Point;
  readonly origins: Origins;
  readonly writes: readonly Write[];
  /** The shape of the value if the variable is present. */
  readonly shape: Shape;
  /** The expression that reads the variable. It is absent for a read in a form and for the input of a worker. */
  readonly feel?: string | undefined;
  readonly presence: Value['presence'];
  /**
   * Whether the variable may be missing. That is so if the element that reads it tolerates that, or if a condition keeps
   * instances without the variable away from that element.
   */
  readonly isOptional: boolean;
  /**
   * Whether the expression has a fallback for a missing variable, as `get or else(tip, 0)` and `if tip = null then 0 else tip`
   * have.
   */
  readonly hasFallback?: boolean;
  /** The contract's entry and shape for the variable, if the contract demands it as an input. */
  readonly input?: { readonly exchange: Exchange; readonly shape: Shape };
}

export function* needsOf(flow: ContractFlow): Generator<Need> {
  const nullTests = Map.groupBy(
    flow.reads.filter(({ read }) => read.kind === 'variable' && read.handlesNull),
    ({ place }) => place.field ?? place.xml,
  );
  for (const placed of flow.reads) {
    const { read, by, place, text } = placed;
    const position = flow.positionOfRead(placed);
    if (!by || !position || read.kind !== 'variable' || read.mayBeField || read.name === 'camunda') continue;
    const { name, value } = read;
    if (value?.isStored !== true || (place.field && by.form?.submitted('partial').has(name))) continue;
    const isOptional =
      !suppliesRequiredChoice(placed) &&
      (expectsAbsence(placed, flow) || (!text && toleratesNull(name, placed, flow)));
    const isTested = ({ read: test }: PlacedRead): boolean => 'name' in test && test.name === name;
    // A form field reads its variable when the task is created.
    const { point } = place.field ? flow.positionOf(by, 'active') : position;
    yield {
      ...needAt(flow, by, name, position, isOptional),
      point,
      place,
      hasFallback:
        read.isGuarded &&
        (read.handlesNull || nullTests.get(place.field ?? place.xml)?.some(isTested) === true),
      feel: text?.feel ?? (place.xml && textIn(place.xml)),
    };
  }
  for (const exchange of flow.exchanges.all) {
    for (const [name, { shape, isOptional = false }] of exchange.supplies?.fields ?? []) {
      const need = needAt(flow, exchange.by, name, positionOfInput(flow, exchange), isOptional);
      yield { ...need, key: `${need.key} input`, input: { exchange, shape } };
    }
  }
}

/**
 * Returns the results of a process: the variables that it writes itself and still has at its end. Each is returned as a `Need`,
 * because a calling process may read it.
 */
export function resultsOf(flow: ContractFlow, process: ExecutableProcess): readonly Need[] {
  const by = flow.dataOf(process);
  if (by === undefined) return [];
  const isGiven = ({ point }: Write): boolean =>
    point.element === process.noneStartEvent && point.stage === 'result';
  return [...flow.writes.keys()]
    .map((name) => needAt(flow, by, name, flow.positionOf(by, 'exit'), false))
    .filter(({ writes }) => !writes.every(isGiven));
}

/**
 * Whether a read supplies the options of a required choice. Without the variable, the choice is empty and the form cannot be
 * submitted.
 */
function suppliesRequiredChoice({ read, place: { field } }: PlacedRead): boolean {
  if (read.kind !== 'variable' || read.isGuarded || !field || propertyOf(field, 'validate.required') !== true)
    return false;
  const isNamedIn = (property: string): boolean => {
    const text = propertyOf(field, property);
    return (
      typeof text === 'string' && (text === read.name || text.split(/[^\p{L}\p{N}_]+/u).includes(read.name))
    );
  };
  return (isNamedIn('valuesKey') || isNamedIn('valuesExpression')) && !isNamedIn('conditional.hide');
}

function needAt(
  flow: ContractFlow,
  by: ElementData,
  name: string,
  position: Position,
  isOptional: boolean,
): Need {
  const origins = flow.reaching.originsOf(name, position);
  const writes = writesIn(origins);
  const { presence, written: shape } = flow.valueAt(name, position);
  const unwritten = origins.get('unwritten');
  const isTested = guardsIn(unwritten ?? []).some(({ nonNull }) => nonNull.some(([first]) => first === name));
  // The task list submits every field of a form. So a variable that only forms write looks as if it were always present. But a
  // running instance can lack it, if it has used another version of the form.
  const isFormField = unwritten?.includes('uncertain') === true && writes.every((write) => write.by.form);
  const isAvoided = unwritten !== undefined && presence === 'present' && writes.length > 0 && !isFormField;
  return {
    key: JSON.stringify([by.process.id, by.element.id, name]),
    name,
    by,
    place: { file: by.file, xml: by.xml },
    point: position.point,
    origins,
    writes,
    shape,
    presence,
    isOptional: isOptional || isTested || isAvoided,
  };
}

export function writesIn(origins: Origins): readonly Write[] {
  return [...origins.keys()].filter((origin) => typeof origin !== 'string');
}
