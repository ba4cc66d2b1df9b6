// What exporters were given on all brokers together (noting-exporter.mjs).
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';

interface Note {
  readonly partitionId: number;
  readonly first: number;
  readonly last: number;
  /** Where the positions of the batch are not one after the other. */
  readonly gap?: number;
  /** Process instances that were completed, and the positions of the records that say so. */
  readonly ended: readonly (readonly [key: string, position: number])[];
}

export interface ExportedNotes {
  /** How many records there are up to the last one that was exported, of all partitions. */
  readonly records: number;
  /** Positions that no exporter was given, although it was given later ones; by partition. */
  readonly missing: readonly string[];
  /** How many records say that a process instance was completed, by its key. */
  readonly ended: ReadonlyMap<string, number>;
}

/** Variables that have a broker export to a file. */
export function notingExporter(file: string): Readonly<Record<string, string>> {
  return {
    ZEEBE_BROKER_EXPORTERS_NOTES_JARPATH: fileURLToPath(new URL('noting-exporter.mjs', import.meta.url)),
    ZEEBE_BROKER_EXPORTERS_NOTES_ARGS_FILE: file,
  };
}

export async function exportedNotes(files: readonly string[]): Promise<ExportedNotes> {
  const texts = await Promise.all(files.map((file) => readFile(file, 'utf8').catch(() => '')));
  // A broker that was killed may have left half a line.
  const notes = texts.flatMap((text) => text.split('\n').filter((line) => line.endsWith('}'))).map(parsed);
  const missing: string[] = [];
  const next = new Map<number, number>();
  const positions = new Map<string, Set<number>>();
  for (const { partitionId, first, last, gap, ended } of notes.sort(
    (one, other) => one.first - other.first,
  )) {
    const expected = next.get(partitionId) ?? 1;
    if (first > expected) missing.push(`partition ${partitionId}: ${expected} to ${first - 1}`);
    if (gap !== undefined) missing.push(`partition ${partitionId}: before ${gap}`);
    next.set(partitionId, Math.max(expected, last + 1));
    for (const [key, position] of ended) {
      positions.set(key, (positions.get(key) ?? new Set()).add(position));
    }
  }
  const records = [...next.values()].reduce((sum, position) => sum + position - 1, 0);
  return { records, missing, ended: new Map([...positions].map(([key, { size }]) => [key, size])) };
}

function parsed(line: string): Note {
  return JSON.parse(line) as Note;
}
