/**
 * Updates `process.env` for `grevy dev`. Its server runs in this process, and reads secrets, proxies and credentials from the
 * environment variables.
 */

const added = new Set<string>();

/** The variables with which the command was started. */
export function shellEnvironment(): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !added.has(name)));
}

/**
 * Adds these environment variables to `process.env`, in place of those that an earlier call has added. Variables that come from
 * the shell are never overwritten.
 */
export function applyEnvironment(environment: NodeJS.ProcessEnv): void {
  for (const name of added) Reflect.deleteProperty(process.env, name);
  added.clear();
  for (const [name, value] of Object.entries(environment)) {
    if (value === undefined || process.env[name] !== undefined) continue;
    process.env[name] = value;
    added.add(name);
  }
}
