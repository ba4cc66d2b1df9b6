/** An attribute or text of the model that may be static or FEEL (spec 10 §5.5). */
import type { FeelExpression, FeelValue } from '@grevy/feel';

export type Expression = StaticExpression | CompiledExpression;

/** Text without a leading `=`. */
export interface StaticExpression {
  readonly kind: 'static';
  /** The text exactly as it is written in the model. */
  readonly text: string;
  /** The value, which is normally the text. It can be a number only in a numeric attribute: retries, priority or time to live. */
  readonly value: FeelValue;
}

/** FEEL: text with a leading `=`, or a static list that stands for a FEEL list. */
export interface CompiledExpression {
  readonly kind: 'feel';
  /** The FEEL text without the leading `=`, as failure messages quote it. */
  readonly text: string;
  readonly compiled: FeelExpression;
}
