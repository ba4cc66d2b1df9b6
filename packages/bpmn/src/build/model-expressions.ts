/** Compiles the expressions of a model that has passed validation. */
import { COMPLETED_BY } from '@grevy/feel/syntax';
import type { XmlElement } from '@grevy/xml';
import type { ExpressionCompiler, ExpressionResult } from '../expression/expression-compiler.js';
import type { CompiledExpression, Expression } from '../model/expression.js';
import { BuildFailure } from './build-failure.js';

export class ModelExpressions {
  /** Whether any of the expressions read so far may call the FEEL function `completed by`. */
  readsCompleters = false;

  constructor(private readonly compiler: ExpressionCompiler) {}

  /** Compiles an expression, and returns a failure instead of throwing it. */
  tryRead(text: string): ExpressionResult {
    const result = this.compiler.read(text);
    this.readsCompleters ||= result.ok && result.expression.kind === 'feel' && text.includes(COMPLETED_BY);
    return result;
  }

  read(text: string): Expression {
    const result = this.tryRead(text);
    if (!result.ok) throw new BuildFailure(result.message);
    return result.expression;
  }

  /** Compiles a FEEL expression whose text begins with `=`. */
  feel(text: string): CompiledExpression {
    const expression = this.read(text);
    if (expression.kind === 'feel') return expression;
    throw new BuildFailure(`Expected expression but found static value '${text}'.`);
  }

  /** Compiles a FEEL expression whose text has no leading `=`. */
  feelText(text: string): CompiledExpression {
    return this.feel(`=${text}`);
  }

  attribute(element: XmlElement | undefined, name: string, absent = ''): Expression {
    return this.read(element?.attribute(name) ?? absent);
  }

  /** Compiles the expression in an optional attribute. An empty attribute counts as absent. */
  optional(element: XmlElement | undefined, name: string): Expression | undefined {
    const text = element?.attribute(name);
    return text ? this.read(text) : undefined;
  }
}
