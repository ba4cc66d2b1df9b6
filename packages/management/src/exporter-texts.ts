/** What the server's log and the list of problems say about an exporter that waits for an operator's decision. */
import type { MissingExporter } from './exporting-status.js';

export function missingExporterText({ id, isReleased }: MissingExporter): string {
  const log =
    isReleased === true
      ? 'The log no longer keeps records for it, so it may stop at a gap if it comes back.'
      : 'The log keeps its records, up to grevy.exporting.maxLag.';
  return `The exporter '${id}' is missing from the settings. ${log} Configure it again, or confirm its removal with ${command('remove', id)}.`;
}

export function exporterGapText(id: string, gapAfter: number, partitionId: number): string {
  return (
    `The exporter '${id}' has stopped at position ${gapAfter} of partition ${partitionId}, because the log no longer has the next ` +
    `records. To continue without them, run ${command('accept-gap', id)}.`
  );
}

function command(action: string, id: string): string {
  const word = /^[\w.-]+$/.test(id) ? id : `'${id.replaceAll("'", "'\\''")}'`;
  return `\`grevy exporter ${action} ${word}\``;
}
