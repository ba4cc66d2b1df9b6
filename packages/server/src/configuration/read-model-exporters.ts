/**
 * Recognizes the exporters that fill Camunda's secondary storage. They are not started, because Grevy's read model does their
 * work (spec 33 §9).
 */
import { relaxed } from '@grevy/configuration';

const CLASSES: readonly string[] = [
  'io.camunda.exporter.CamundaExporter',
  'io.camunda.exporter.rdbms.RdbmsExporter',
];

/** The IDs of the exporters that Camunda adds by itself, whose entries may therefore consist only of arguments. */
const IDS: readonly string[] = ['camundaexporter', 'rdbms'];

export function isReplacedByReadModel(
  id: string,
  className: string | undefined,
  path: string | undefined,
): boolean {
  return className === undefined
    ? path === undefined && IDS.includes(relaxed(id))
    : CLASSES.includes(className);
}

export function replacedExportersNotice(ids: readonly string[]): string {
  return (
    `Exporters without effect here: ${ids.join(', ')} ` +
    '(the read model does this work, and nothing is written to that database).'
  );
}
