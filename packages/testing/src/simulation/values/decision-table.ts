/** Reads a decision table to find the input values that its rules distinguish. */
import { inputColumnsOf, textIn } from '@grevy/bpmn/data-flow';
import type { XmlElement } from '@grevy/xml';
import type { ExpressionReader } from './expression-reader.js';

export function readDecisionTable(reader: ExpressionReader, table: XmlElement): void {
  for (const { expression, cells } of inputColumnsOf(table))
    reader.readColumn(textIn(expression), cells.map(textIn));
}
