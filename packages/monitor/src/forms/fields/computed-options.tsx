/** form-js removes a choice that is not among the options. While a form opens, those may still rest on outdated computed fields. */
import type { Field, Props } from './read-only-fields.js';

export function keepingChoiceWhile(isOpening: () => boolean, Inner: Field): Field {
  function Outer(props: Props) {
    const keepsChoice = isOpening() && 'valuesExpression' in props.field;
    // Only the removal by form-js names the field. It is repeated when `onChange` becomes another function.
    const onEntry = (update: object) => {
      if (!('field' in update)) props.onChange(update);
    };
    return <Inner {...props} onChange={keepsChoice ? onEntry : props.onChange} />;
  }
  Outer.config = Inner.config;
  return Outer;
}
