/** Finds the FEEL in the properties of a form field. */

/** A value of these is FEEL if it begins with `=`. Otherwise it may have FEEL between `{{` and `}}`. */
const TEMPLATES = [
  ...['label', 'description', 'text', 'content', 'title', 'alt', 'source', 'url', 'dateLabel', 'timeLabel'],
  ...['appearance.prefixAdorner', 'appearance.suffixAdorner'],
];
/** form-js reads these as unary tests. */
export const CONDITIONS = ['conditional.hide', 'readonly'];
const EXPRESSIONS = [
  ...['expression', 'valuesExpression', 'dataSource', 'columnsExpression', 'multiple', 'accept'],
  ...['validate.min', 'validate.max', 'validate.minLength', 'validate.maxLength'],
];
export const FEEL_PROPERTIES = [...TEMPLATES, ...CONDITIONS, ...EXPRESSIONS];

/** A tag with braces inside is skipped: only the parser of templates knows where it ends. */
const TEMPLATE_TAG = /\{\{(#if\b|#loop\b|\/loop\b|=)?([^{}]*)\}\}/g;

export interface FormExpression {
  /** How a tag of a template begins, such as `#loop`. */
  readonly tag?: string | undefined;
  /** Empty in the tag `/loop`. */
  readonly expression: string;
}

export function feelIn(property: string, value: unknown): readonly FormExpression[] {
  if (typeof value !== 'string') return [];
  if (value.startsWith('=')) return [{ expression: value.slice(1) }];
  const tags = TEMPLATES.includes(property) ? [...value.matchAll(TEMPLATE_TAG)] : [];
  return tags.flatMap(([, tag, expression = '']) => (expression.startsWith('/') ? [] : { tag, expression }));
}
