/** Compiles the expressions of forms. A kind of node that is not named here is compiled as it is for processes. */
import type { Node, UnaryTests } from '../ast.js';
import { build, type CompileResult } from '../compile.js';
import { compileArithmetic } from '../compiler/arithmetic.js';
import { compileChain } from '../compiler/chain.js';
import { chargedNode, compileKind } from '../compiler/compile-node.js';
import type { Evaluator } from '../compiler/evaluator.js';
import { freeNamesOf } from '../compiler/free-names.js';
import { compileCall } from '../compiler/invocation.js';
import { FeelExpression, FeelUnaryTests } from '../expression.js';
import { FORM_OPERATIONS } from './arithmetic.js';
import { compileFormComparison } from './comparison.js';
import { compileFormFilter, compileFormIf, compileFormLoop, compileFormVariable } from './control-flow.js';
import { findFormFunction } from './functions.js';
import { readFormExpression, readFormUnaryTests } from './grammar.js';
import { compileFormIn, compileFormTests } from './unary-tests.js';

/**
 * Compiles an expression in the FEEL dialect of forms.
 * @param text the expression without a leading `=`
 */
export function compileFormExpression(text: string): CompileResult {
  return build(text, readFormExpression(text), (node: Node) => {
    return new FeelExpression(text, freeNamesOf([node], { nestsIterators: true }), compile(node));
  });
}

/**
 * Compiles a form's "hide if" or "read-only" condition. Like form-js, it treats the condition as FEEL unary tests whose input
 * value is null. The result is true or false.
 */
export function compileFormUnaryTests(text: string): CompileResult<FeelUnaryTests> {
  return build(text, readFormUnaryTests(text), (tests: UnaryTests) => {
    const names = tests.kind === 'any' ? [] : freeNamesOf(tests.tests, { nestsIterators: true });
    return new FeelUnaryTests(text, names, compileFormTests(tests, compile));
  });
}

function compile(node: Node): Evaluator {
  return chargedNode(compileFormKind(node));
}

function compileFormKind(node: Node): Evaluator {
  switch (node.kind) {
    case 'arithmetic':
      return compileArithmetic(node, compile, FORM_OPERATIONS);
    case 'comparison':
    case 'input comparison':
    case 'between':
    case 'range':
      return compileFormComparison(node, compile);
    case 'in':
      return compileFormIn(node, compile);
    case 'if':
      return compileFormIf(node, compile);
    case 'for':
    case 'some':
    case 'every':
      return compileFormLoop(node, compile);
    case 'chain':
      return compileChain(node, compile, compileFormFilter);
    case 'variable':
      return compileFormVariable(node);
    case 'call':
      return compileCall(node, compile, findFormFunction);
    default:
      return compileKind(node, compile);
  }
}
