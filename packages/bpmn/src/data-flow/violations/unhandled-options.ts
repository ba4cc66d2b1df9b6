/**
 * Finds gateways that branch on the possible values of one variable, but have neither a flow for one of those values nor a
 * default flow.
 */
import { readExpression } from '@grevy/feel/syntax';
import { pathOf } from '../conditions/comparisons.js';
import type { ContractFlow } from '../contract-flow.js';
import { literalOf } from '../literals.js';
import { optionsOf, type Shape } from '../shape.js';
import type { Violation } from './violation.js';

export function* unhandledOptions(flow: ContractFlow): Generator<Violation> {
  for (const by of flow.models.elements) {
    const { element, file, xml } = by;
    if (!('defaultFlow' in element) || element.defaultFlow !== undefined) continue;
    const tests = element.outgoing.map(({ condition }) => condition && equalityOf(condition.text));
    const path = tests[0]?.path;
    if (path === undefined || tests.some((test) => test?.path !== path)) continue;
    const [name = '', ...fields] = path.split('.');
    const position = flow.positionOf(by, 'active');
    const { written, isExact, presence } = flow.valueAt(name, position);
    const shape = fields.reduce<Shape | undefined>(
      (owner, field) => owner?.object?.fields.get(field)?.shape,
      written,
    );
    const handled = new Set(tests.map((test) => test?.option));
    if (presence === 'skipped' && !handled.has(null)) {
      const message = `One path leads here without writing '${name}', but this gateway has no flow for null and no default flow.`;
      yield {
        kind: 'read-before-write',
        place: { file, xml },
        message,
        position,
        without: name,
        isUnproven: true,
      };
    }
    const option = shape && isExact ? optionsOf(shape).find((each) => !handled.has(each)) : undefined;
    if (option === undefined) continue;
    const message = `'${path}' can be ${JSON.stringify(option)}, but this gateway has no flow for that and no default flow.`;
    yield { kind: 'impossible-option', place: { file, xml }, message, position, variable: name };
  }
}

function equalityOf(condition: string): { path: string | undefined; option: unknown } | undefined {
  const tree = readExpression(condition);
  if (!tree.ok || tree.node.kind !== 'comparison' || tree.node.operator !== '=') return undefined;
  const option = literalOf(tree.node.right);
  return option === undefined ? undefined : { path: pathOf(tree.node.left), option };
}
