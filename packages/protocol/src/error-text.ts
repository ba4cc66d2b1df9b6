/** Describes whatever a job handler or a connector has thrown, for an incident or the error output. */
import { MAX_ERROR_CAUSES, MAX_ERROR_ITEMS, MAX_THROWN_OBJECT_DEPTH } from './limits.js';

/** A finding of a validation library, in the form of Standard Schema. */
export interface SchemaIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

type Fields = Readonly<Record<string, unknown>>;

/**
 * Matches the names of properties whose values are hidden. A thrown object may be an HTTP request or response, whose credentials
 * would otherwise appear in the incident.
 */
const SECRET_NAME = /auth|cookie|credential|header|passw|secret|token|(api|access|private).?key/i;
const FIRST_FRAME = /\n\s+at /;
const CAUSED_BY = '\nCaused by: ';

/** The error and its causes, each with its stack trace. */
export function errorText(thrown: unknown): string {
  return chainOf(thrown, describe).join(CAUSED_BY);
}

/** The message alone, without the error's name, stack trace and causes. */
export function errorMessageOf(thrown: unknown): string {
  return chainOf(thrown, plainMessage)[0] ?? '';
}

/** Returns the error's message, followed by the messages of the causes that it does not already quote. */
export function messageWithCauses(thrown: unknown): string {
  return chainOf(thrown, plainMessage).reduce((text, cause) =>
    text.includes(cause) ? text : text + CAUSED_BY + cause,
  );
}

function chainOf(thrown: unknown, textOf: (error: unknown) => string): readonly string[] {
  try {
    const errors = new Set([thrown]);
    for (const error of errors) {
      for (const cause of causesOf(error)) if (errors.size <= MAX_ERROR_CAUSES) errors.add(cause);
    }
    return [...errors].map(textOf);
  } catch {
    // Reading the thrown value has itself thrown, through a getter or a proxy. Return a fixed text, so that the caller can still
    // report the failure.
    return ['A value was thrown that cannot be read'];
  }
}

/** Formats validation issues, as in `items.0.price: Expected a number; name: Required`. */
export function issuesText(issues: readonly SchemaIssue[]): string {
  return listed(issues, '; ', ({ path = [], message }) => {
    const place = Array.from(path, (step) => String(typeof step === 'object' ? step.key : step)).join('.');
    return place === '' ? message : `${place}: ${message}`;
  });
}

function causesOf(error: unknown): readonly unknown[] {
  if (!isError(error)) return [];
  const aggregated: unknown[] =
    error.name === 'AggregateError' && Array.isArray(error.errors) ? error.errors : [];
  return [error.cause, ...aggregated].filter((cause) => cause !== undefined && cause !== null);
}

function plainMessage(error: unknown): string {
  if (!isError(error)) return isObject(error) ? valueText(error, 0) : String(error);
  const { message, issues } = error;
  // The issues are formatted directly, because the message of a ZodError is only its issues as indented JSON.
  if (isIssueList(issues)) return issuesText(issues);
  // A connection that was tried at several addresses fails with all their errors and no message of its own.
  if (message === '' && Array.isArray(error.errors)) return listed(error.errors, '; ', plainMessage);
  return typeof message === 'string' ? message : valueText(message, 0);
}

function describe(error: unknown): string {
  const text = plainMessage(error);
  if (!isError(error)) return text;
  const { name, message } = error;
  const stack = typeof error.stack === 'string' ? error.stack : '';
  if (stack !== '' && text === message && stack.includes(text)) return stack;
  const frames = stack.search(FIRST_FRAME);
  return `${String(name)}: ${text}${frames < 0 ? '' : stack.slice(frames)}`;
}

function valueText(value: unknown, depth: number): string {
  if (typeof value === 'function') return 'a function';
  if (!isObject(value)) return typeof value === 'string' ? JSON.stringify(value) : String(value);
  if (depth > MAX_THROWN_OBJECT_DEPTH || ArrayBuffer.isView(value)) return '…';
  if (isError(value)) return describe(value).split(FIRST_FRAME, 1).join('');
  if (Array.isArray(value)) return `[${listed(value, ', ', (item) => valueText(item, depth + 1))}]`;
  const own = typeof value.toString === 'function' ? String(value) : '[object Object]';
  if (!own.startsWith('[object ')) return own;
  if (own === '[object Response]') return `HTTP status ${String(value.status)}`;
  const property = (name: string): string =>
    `${name}: ${SECRET_NAME.test(name) ? '***' : valueText(value[name], depth + 1)}`;
  return `{ ${listed(Object.keys(value), ', ', property)} }`;
}

function listed<T>(items: readonly T[], separator: string, textOf: (item: T) => string): string {
  const omitted = items.length - MAX_ERROR_ITEMS;
  return [
    ...items.slice(0, MAX_ERROR_ITEMS).map(textOf),
    ...(omitted > 0 ? [`and ${omitted} more`] : []),
  ].join(separator);
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null;
}

/**
 * Whether a value is an error. `instanceof Error` is not enough, because under Jest the errors of Node.js come from another
 * realm.
 */
function isError(value: unknown): value is Fields & { readonly message: unknown } {
  return value instanceof Error || (isObject(value) && typeof value.stack === 'string' && 'message' in value);
}

function isIssueList(issues: unknown): issues is readonly SchemaIssue[] {
  const isIssue = (issue: unknown): boolean =>
    isObject(issue) &&
    typeof issue.message === 'string' &&
    (issue.path === undefined || Array.isArray(issue.path));
  return Array.isArray(issues) && issues.length > 0 && issues.every(isIssue);
}
