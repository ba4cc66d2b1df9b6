/** Reads decision tables and literal expressions from DMN XML. */
export interface Column {
  readonly id: string;
  readonly label: string;
  readonly expression: string;
}

export interface Rule {
  readonly id: string;
  readonly inputs: readonly string[];
  readonly outputs: readonly string[];
  readonly note: string;
}

export interface DecisionTable {
  /** The hit policy, followed by the aggregation if there is one, as in `COLLECT SUM`. */
  readonly hitPolicy: string;
  readonly inputs: readonly Column[];
  readonly outputs: readonly Column[];
  readonly rules: readonly Rule[];
}

/** Returns the table of a decision, or undefined if the decision is not a decision table. */
export function decisionTableOf(xml: string, decisionId: string): DecisionTable | undefined {
  const table = decisionIn(xml, decisionId)?.querySelector(':scope > decisionTable');
  if (table === undefined || table === null) return undefined;
  const children = (name: string) => [...table.children].filter(({ localName }) => localName === name);
  return {
    hitPolicy: [table.getAttribute('hitPolicy') ?? 'UNIQUE', table.getAttribute('aggregation') ?? '']
      .join(' ')
      .trim(),
    inputs: children('input').map((input) => {
      const expression = textIn(input, 'inputExpression');
      return { id: idOf(input), expression, label: input.getAttribute('label') ?? expression };
    }),
    outputs: children('output').map((output) => {
      const name = output.getAttribute('name') ?? '';
      return {
        id: idOf(output),
        expression: name,
        label: output.getAttribute('label') ?? (name || 'Result'),
      };
    }),
    rules: children('rule').map((rule) => ({
      id: idOf(rule),
      inputs: entries(rule, 'inputEntry'),
      outputs: entries(rule, 'outputEntry'),
      note: textIn(rule, 'description') || entries(rule, 'annotationEntry').join(' '),
    })),
  };
}

/** Returns the expression of a decision, or an empty string if the decision is not a literal expression. */
export function literalExpressionOf(xml: string, decisionId: string): string {
  return (
    decisionIn(xml, decisionId)?.querySelector(':scope > literalExpression > text')?.textContent?.trim() ?? ''
  );
}

function decisionIn(xml: string, decisionId: string): Element | undefined {
  const document = new DOMParser().parseFromString(xml, 'text/xml');
  return [...document.querySelectorAll('decision')].find((each) => idOf(each) === decisionId);
}

/**
 * Maps the ID of each input data element to the table's input columns that read it. For example, the column `invoice.total` reads
 * the input data `invoice`.
 */
export function dataOfInputs(xml: string, table: DecisionTable): ReadonlyMap<string, readonly Column[]> {
  const document = new DOMParser().parseFromString(xml, 'text/xml');
  return new Map(
    [...document.querySelectorAll('inputData')].map((data) => {
      const names = [data, ...data.children].flatMap((each) => [each.getAttribute('name') ?? '', idOf(each)]);
      const isOf = ({ expression }: Column) =>
        names.some((name) => name !== '' && (expression === name || expression.startsWith(`${name}.`)));
      return [idOf(data), table.inputs.filter(isOf)];
    }),
  );
}

const idOf = (element: Element) => element.getAttribute('id') ?? '';

function entries(rule: Element, name: string): readonly string[] {
  return [...rule.children]
    .filter(({ localName }) => localName === name)
    .map((entry) => entry.textContent?.trim() ?? '');
}

function textIn(element: Element, name: string): string {
  return [...element.children].find(({ localName }) => localName === name)?.textContent?.trim() ?? '';
}
