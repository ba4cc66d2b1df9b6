/** Reads the numeric PRAGMA values of an SQLite database. */
import type { Database } from './sqlite.js';

export function pragma(database: Database, name: string): number {
  return Number(database.prepare<Record<string, number>>(`PRAGMA ${name}`).get()?.[name]);
}
