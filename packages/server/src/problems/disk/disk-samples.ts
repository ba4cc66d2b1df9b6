/** One sample of the disks for each hour. They are kept in the data directory, because a trend of days has to survive a restart. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '@grevy/broker';
import { MAX_DISK_SAMPLES } from '../../limits.js';
import type { Series } from './disk-forecast.js';

/** One measurement of the disk. All fields are in bytes, except `hour`, which counts hours since the epoch. */
export interface DiskSample {
  readonly hour: number;
  /** The free space above the threshold at which processing stops. */
  readonly spare: number;
  readonly history: number;
  /** The space that the next backup would leave. This field and `backups` are present only if backups go to a directory. */
  readonly spareAfterBackup?: number;
  readonly backups?: number;
}

const FILE = 'disk-samples.json';
/** The minimum number of samples that are stored. Fewer show no trend, so a short-lived server writes no file. */
const MIN_STORED = 3;

/** Reads the stored samples, the oldest first. Without a readable file, the trend starts from scratch. */
export async function readSamples(dataDirectory: string): Promise<readonly DiskSample[]> {
  try {
    const samples = JSON.parse(await readFile(join(dataDirectory, FILE), 'utf8')) as readonly DiskSample[];
    return samples.filter((sample) => Object.values(sample).every(Number.isFinite));
  } catch {
    return [];
  }
}

export async function writeSamples(dataDirectory: string, samples: readonly DiskSample[]): Promise<void> {
  if (samples.length >= MIN_STORED)
    await writeFileAtomically(join(dataDirectory, FILE), JSON.stringify(samples));
}

/** Adds a sample, and drops the samples of the same or a later hour. Later samples exist only if the clock was set back. */
export function withSample(samples: readonly DiskSample[], sample: DiskSample): readonly DiskSample[] {
  return [...samples.filter(({ hour }) => hour < sample.hour), sample].slice(-MAX_DISK_SAMPLES);
}

/** Returns one field of the samples as a series. An hour in which the broker was down gets the previous sample. */
export function seriesOf(samples: readonly DiskSample[], field: keyof DiskSample): Series {
  const byHour = new Map(samples.map((sample) => [sample.hour, sample]));
  return (hour) => (byHour.get(hour) ?? samples.findLast((sample) => sample.hour < hour))?.[field];
}
