/** Turns the errors of the driver into problems that say what an operator has to check. */
import { messageOf } from '@grevy/protocol/message-of';
import pg from 'pg';
import { ExportProblem } from '../errors.js';

export const UNREACHABLE = 'PostgreSQL is unreachable.';

export const INSUFFICIENT_PRIVILEGE = '42501';

/** Summaries of errors, keyed by a prefix of the SQLSTATE (appendix A of PostgreSQL's manual). */
const SUMMARIES: readonly (readonly [string, string])[] = [
  ['28', 'PostgreSQL rejects the user or the password.'],
  ['3D', 'The database does not exist.'],
  [INSUFFICIENT_PRIVILEGE, 'The database user lacks a privilege.'],
  ['53', 'PostgreSQL has run out of disk space, memory or connections.'],
  ['55P03', 'Another session of PostgreSQL holds a lock for too long.'],
  ['57P', UNREACHABLE],
  ['08', UNREACHABLE],
];

/** The codes with which Node.js reports that it does not trust a certificate. */
const CERTIFICATE_ERROR = /CERT|SIGNATURE/;

/** Converts a driver's error into an `ExportProblem`. The error's `detail` is omitted, because it may quote a row. */
export function problemOf(error: unknown, endpoint?: string): ExportProblem {
  if (error instanceof ExportProblem) return error;
  const at = endpoint === undefined ? '' : `${endpoint}: `;
  if (error instanceof pg.DatabaseError) {
    const { code = '', message } = error;
    const summary =
      SUMMARIES.find(([start]) => code.startsWith(start))?.[1] ?? 'PostgreSQL rejects a statement.';
    return new ExportProblem(summary, `${at}${message} (SQLSTATE ${code}).`, { cause: error });
  }
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  const summary = CERTIFICATE_ERROR.test(code)
    ? 'The certificate of PostgreSQL is not trusted.'
    : UNREACHABLE;
  // If all addresses of a host fail, the resulting error has no message, so its code is used instead.
  return new ExportProblem(summary, `${at}${messageOf(error) || code}.`, { cause: error });
}

export function sqlStateOf(error: unknown): string | undefined {
  const cause = error instanceof ExportProblem ? error.cause : error;
  return cause instanceof pg.DatabaseError ? cause.code : undefined;
}

/** Whether PostgreSQL has rejected a value, with a "data exception" or a "program limit exceeded" error. */
export function isDataError(error: unknown): boolean {
  return /^(?:22|54)/.test(sqlStateOf(error) ?? '');
}
