/** The name of the schema that has the tables. It is quoted in all SQL, so its case matters. */
import { SettingError } from '../errors.js';
import { MAX_NAME_BYTES } from '../limits.js';

/**
 * Validates the name of the schema.
 * @throws {SettingError} if the name is invalid
 */
export function checkSchemaName(name: string): void {
  const bytes = Buffer.byteLength(name);
  // PostgreSQL reserves the prefix `pg_` for system schemas, and treats `$user` in a search path as a placeholder.
  if (bytes > 0 && bytes <= MAX_NAME_BYTES && !/^pg_|^\$user$|\p{Cc}/u.test(name)) return;
  throw new SettingError(
    'schema',
    `Expected a schema name of 1 to ${MAX_NAME_BYTES} bytes that does not begin with pg_, but was ${JSON.stringify(name)}.`,
  );
}
