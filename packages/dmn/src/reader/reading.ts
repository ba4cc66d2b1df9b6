/** The context that the element readers share while one file is read. */
import type { FeelExpression, FeelUnaryTests } from '@grevy/feel';
import type { XmlElement } from '@grevy/xml';
import type { BusinessKnowledgeModel } from '../logic/business-knowledge-model.js';
import type { BoxedExpression } from '../logic/logic.js';

/**
 * Collects the failures of the whole file. A part that fails yields undefined and the reading continues, so that the failures of
 * all elements are found.
 */
export interface Reading {
  fail(text: string): undefined;
  expression(element: XmlElement): FeelExpression | undefined;
  /** Compiles the element's unary tests. Returns `'any'` for the test that matches every value. */
  unaryTests(element: XmlElement): FeelUnaryTests | 'any' | undefined;
  /** Reads logic that is nested in other logic. */
  nested(element: XmlElement | undefined): BoxedExpression | undefined;
  /** Returns a business knowledge model that has already been read, or records a failure if there is no such model. */
  modelNamed(name: string): BusinessKnowledgeModel | undefined;
}

/** Formats an element as Zeebe does in messages of the form "expected … but found …". */
export function describe(element: XmlElement | undefined): string {
  if (element === undefined) return 'null';
  const className = element.localName.charAt(0).toUpperCase() + element.localName.slice(1);
  return `org.camunda.bpm.model.dmn.impl.instance.${className}Impl@${element.line.toString(16)}`;
}
