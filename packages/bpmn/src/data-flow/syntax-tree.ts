/** Parses a text of a process once. An analysis visits it several times, and `grevy dev` keeps it while its file is unchanged. */
import { readExpression } from '@grevy/feel/syntax';

export type SyntaxTree = ReturnType<typeof readExpression>;

export interface WrittenText {
  readonly text: string;
  /** The FEEL expression without its leading `=`, or undefined for a static text. */
  readonly feel: string | undefined;
}

const TREES = new WeakMap<WrittenText, SyntaxTree>();

/** Returns the FEEL of an expression, or a static text as if it were FEEL. */
export function asFeel({ text, feel }: WrittenText): string {
  return feel ?? text.trim();
}

export function syntaxTreeOf(text: WrittenText): SyntaxTree {
  const tree = TREES.get(text) ?? readExpression(asFeel(text));
  TREES.set(text, tree);
  return tree;
}
