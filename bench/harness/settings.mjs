// The environment variables that set the size of a run and select its cases.

/** Flags of the servers' Node.js, such as `--cpu-prof`. */
export const SERVER_FLAGS = (process.env.BENCH_SERVER_FLAGS ?? '').split(' ').filter((flag) => flag !== '');

export function sizeOf(variable, fullSize) {
  const size = Number(process.env[variable] ?? fullSize);
  if (size > 0 && Number.isFinite(size)) return size;
  throw new Error(`${variable} is "${process.env[variable]}", but must be a positive number.`);
}

/** Keeps the `[name, case]` entries whose name matches the regular expression in ONLY. */
export function selected(entries) {
  const matches = entries.filter(([name]) => new RegExp(process.env.ONLY ?? '').test(name));
  if (matches.length === 0) throw new Error(`ONLY is "${process.env.ONLY}", which matches no case.`);
  return matches;
}

export function postgresqlUrl() {
  if (process.env.POSTGRESQL_URL) return process.env.POSTGRESQL_URL;
  throw new Error('Set POSTGRESQL_URL to a PostgreSQL on this machine.');
}
