/** Parses the command-line options of `npm run explore`. */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { SYSTEM_RUNTIME } from '@grevy/runtime';

export const USAGE = `Usage: npm run explore -- [--minutes MINUTES] [--seeds COUNT] [--first SEED] [--workers COUNT] [--no-shrink] [--round-trips]
  --minutes    No seed is begun after this time. 1 by default, or no limit with --seeds.
  --seeds      How many seeds are run at most.
  --first      The first seed; the others follow it. A random one by default.
  --workers    The number of threads. One for each processor by default.
  --no-shrink  Reports findings without shrinking them and printing them as tests.
  --round-trips  Imports the state into a new installation at random steps, and compares both sides.`;

export interface RunOptions {
  readonly durationMs: number;
  readonly seedCount: number;
  readonly firstSeed: number;
  readonly threads: number;
  readonly shrinks: boolean;
  readonly hasRoundTrips: boolean;
}

const FIRST_SEEDS = 1_000_000_000;

/**
 * Parses the command line.
 * @throws Error if an option is unknown or a value is out of range
 */
export function parseRunOptions(args: string[]): RunOptions {
  const text = { type: 'string' } as const;
  const options = {
    minutes: text,
    seeds: text,
    first: text,
    workers: text,
    'no-shrink': { type: 'boolean' },
    'round-trips': { type: 'boolean' },
  } as const;
  const { values } = parseArgs({ args, options });
  const numberOf = (name: 'minutes' | 'seeds' | 'first' | 'workers'): number | undefined => {
    if (values[name] === undefined) return undefined;
    const value = Number(values[name]);
    if (value > 0 && (name === 'minutes' || Number.isSafeInteger(value))) return value;
    throw new Error(
      `--${name} needs a ${name === 'minutes' ? '' : 'whole '}number above 0, but is '${values[name]}'.`,
    );
  };
  return {
    durationMs: (numberOf('minutes') ?? (values.seeds === undefined ? 1 : Infinity)) * 60_000,
    seedCount: numberOf('seeds') ?? Infinity,
    firstSeed: numberOf('first') ?? 1 + Math.floor(SYSTEM_RUNTIME.random() * FIRST_SEEDS),
    threads: numberOf('workers') ?? availableParallelism(),
    shrinks: values['no-shrink'] !== true,
    hasRoundTrips: values['round-trips'] === true,
  };
}
