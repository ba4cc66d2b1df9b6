/** Finds the FEEL in the properties of a form field. */

/**
 * The properties that are templates. Such a value is FEEL if it begins with `=`, and may otherwise have FEEL between `{{` and
 * `}}`.
 */
const TEMPLATES = [
  ...['label', 'description', 'text', 'content', 'title', 'alt', 'source', 'url', 'dateLabel', 'timeLabel'],
  ...['appearance.prefixAdorner', 'appearance.suffixAdorner'],
];
/** The properties that form-js evaluates as unary tests. */
export const CONDITIONS = ['conditional.hide', 'readonly'];
const EXPRESSIONS = [
  ...['expression', 'valuesExpression', 'dataSource', 'columnsExpression', 'multiple', 'accept'],
  ...['validate.min', 'validate.max', 'validate.minLength', 'validate.maxLength'],
];
export const FEEL_PROPERTIES = [...TEMPLATES, ...CONDITIONS, ...EXPRESSIONS];

/** Matches a template tag. A tag that contains braces is skipped, because only the template parser knows where it ends. */
const TEMPLATE_TAG = /\{\{(#if\b|#loop\b|\/loop\b|=)?([^{}]*)\}\}/g;

export interface FormExpression {
  /** The keyword that begins the template tag, such as `#loop`. */
  readonly tag?: string | undefined;
  /** The FEEL text. It is empty for the tag `/loop`. */
  readonly expression: string;
}

export function feelIn(property: string, value: unknown): readonly FormExpression[] {
  if (typeof value !== 'string') return [];
  if (value.startsWith('=')) return [{ expression: value.slice(1) }];
  const tags = TEMPLATES.includes(property) ? [...value.matchAll(TEMPLATE_TAG)] : [];
  return tags.flatMap(([, tag, expression = '']) => (expression.startsWith('/') ? [] : { tag, expression }));
}
