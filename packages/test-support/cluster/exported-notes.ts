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
  /** Messages and signals that took effect, and the places of those records. */
  readonly deliveries: readonly (readonly [delivery: string, place: string])[];
}

export interface ExportedNotes {
  /** How many records there are up to the last one that was exported, of all partitions. */
  readonly records: number;
  /** Positions that no exporter was given, although it was given later ones; by partition. */
  readonly missing: readonly string[];
  /** How many records say that a process instance was completed, by its key. */
  readonly ended: ReadonlyMap<string, number>;
  /** How often each message, and each signal on each partition, took effect. */
  readonly deliveries: ReadonlyMap<string, number>;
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
  for (const { partitionId, first, last, gap } of notes.sort((one, other) => one.first - other.first)) {
    const expected = next.get(partitionId) ?? 1;
    if (first > expected) missing.push(`partition ${partitionId}: ${expected} to ${first - 1}`);
    if (gap !== undefined) missing.push(`partition ${partitionId}: before ${gap}`);
    next.set(partitionId, Math.max(expected, last + 1));
  }
  const records = [...next.values()].reduce((sum, position) => sum + position - 1, 0);
  const ended = countRecords(notes.flatMap((note) => note.ended));
  return { records, missing, ended, deliveries: countRecords(notes.flatMap((note) => note.deliveries)) };
}

/** A record that was exported again after a failover counts once. */
function countRecords(found: readonly (readonly [subject: string, place: unknown])[]): Map<string, number> {
  const places = new Map<string, Set<unknown>>();
  for (const [subject, place] of found) places.set(subject, (places.get(subject) ?? new Set()).add(place));
  return new Map([...places].map(([subject, { size }]) => [subject, size]));
}

function parsed(line: string): Note {
  return JSON.parse(line) as Note;
}
