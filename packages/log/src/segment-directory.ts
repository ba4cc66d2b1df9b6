/**
 * The file names of one log. `segment-<number>.log` files contain the log, and `spare-<number>.log` files wait for reuse. Numbers
 * have ten digits, so that a directory listing sorts correctly.
 */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';

const SEGMENT = /^segment-(\d{10})\.log$/;
const SPARE = /^spare-(\d{10})\.log$/;

export function segmentName(segmentNumber: number): string {
  return `segment-${String(segmentNumber).padStart(10, '0')}.log`;
}

export function segmentPath(directory: string, segmentNumber: number): string {
  return join(directory, segmentName(segmentNumber));
}

export function sparePath(directory: string, spareNumber: number): string {
  return join(directory, `spare-${String(spareNumber).padStart(10, '0')}.log`);
}

/** Numbers of the segments and of the spare files, ascending. */
export async function listSegmentDirectory(
  directory: string,
): Promise<{ readonly segments: readonly number[]; readonly spares: readonly number[] }> {
  const names = await readdir(directory);
  return { segments: numbersOf(names, SEGMENT), spares: numbersOf(names, SPARE) };
}

function numbersOf(names: readonly string[], pattern: RegExp): readonly number[] {
  return names
    .flatMap((name) => pattern.exec(name)?.[1] ?? [])
    .map(Number)
    .sort((a, b) => a - b);
}
