/** Finds the loop whose row an operator wants to skip. If several loops fit the request, none is guessed (spec 11 §11.8.7). */
import { type Key, keyToText, type ValueOf } from '@grevy/protocol';
import { innerInstancesOf, scopesAround } from '../../corrections/failed-step.js';
import type { Body } from '../../corrections/loops/loop-rows.js';
import type { ElementContext } from '../../elements/element.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import { MAX_NAMED_ROWS } from '../../limits.js';
import type { ElementInstance } from '../../state/element-instance.js';

type Request = ValueOf<'MULTI_INSTANCE'>;

export interface MeantLoop {
  readonly body: Body;
  /** The inner instance that is or contains the element which the request names. */
  readonly innerKey?: Key | undefined;
}

/** Returns the running loops around and inside an element instance that fit the request, across call activities. */
export function loopsMeantBy(
  processing: Processing,
  instance: ElementInstance,
  { loopId, loopCounter, path }: Request,
): readonly MeantLoop[] {
  const scopes = scopesAround(processing, instance.key);
  const around = scopes.flatMap((scope, index) =>
    isBody(scope) ? { body: scope, innerKey: scopes[index + 1]?.key } : [],
  );
  if (loopId === '' && instance.value.bpmnElementType === 'MULTI_INSTANCE_BODY') return around.slice(-1);
  const namesRow = loopCounter !== 0 || path !== '';
  const loops = namesRow ? [...around, ...loopsInside(processing, instance)] : around;
  return loops.filter(({ body }) => loopId === '' || body.element.id === loopId);
}

function loopsInside(processing: Processing, scope: ElementInstance): readonly MeantLoop[] {
  const instances = [...innerInstancesOf(processing.state, scope.key)];
  for (const { key } of instances)
    for (const inner of innerInstancesOf(processing.state, key)) instances.push(inner);
  return instances
    .map(({ key, value }) => contextOf(processing, ELEMENTS, key, value))
    .filter(isBody)
    .map((body) => ({ body }));
}

function isBody(scope: ElementContext): scope is Body {
  return scope.element.elementType === 'MULTI_INSTANCE_BODY';
}

export function onlyLoopAmong(
  loops: readonly MeantLoop[],
  { key }: ElementInstance,
  { loopId, loopCounter, path }: Request,
): MeantLoop | Rejection {
  const [only, second] = loops;
  if (only !== undefined && second === undefined) return only;
  const but = (problem: string) =>
    new Rejection(
      'INVALID_ARGUMENT',
      `Expected to skip a row at the element with key '${keyToText(key)}', but ${problem}`,
    );
  if (only !== undefined) {
    const names = loops
      .slice(0, MAX_NAMED_ROWS)
      .map(({ body }) => `'${body.element.id}' (key ${keyToText(body.key)})`);
    return but(
      `${loops.length} loops run there, such as ${names.join(', ')}. Name the loop by its ID, or give its key and the row`,
    );
  }
  const loop = loopId === '' ? 'loop' : `loop '${loopId}'`;
  return but(
    loopCounter === 0 && path === ''
      ? `it is not part of a ${loop}. Name the row, or give the key of one of its steps`
      : `no ${loop} runs there`,
  );
}
