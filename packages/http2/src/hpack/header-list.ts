/** Header fields in the order in which they came. */
import type { HeaderField } from './static-table.js';

/** Header values by lower-case name. Several values of one name are joined with commas (RFC 9110, section 5.3). */
export type HeaderFields = Readonly<Record<string, string>>;

export class HeaderList {
  #byName: HeaderFields | undefined;
  #isRequest: boolean | undefined;

  /**
   * Wraps the decoded fields of a header block.
   * @param bytes the size of the header list as HTTP/2 counts it (RFC 9113, section 6.5.2)
   */
  constructor(
    readonly fields: readonly HeaderField[],
    readonly bytes: number,
  ) {}

  get byName(): HeaderFields {
    return (this.#byName ??= byName(this.fields));
  }

  /** Whether the fields are valid request headers (RFC 9113, sections 8.2 and 8.3.1). */
  get isRequest(): boolean {
    return (this.#isRequest ??= isRequest(this.fields, this.byName));
  }

  /** Whether the fields are valid trailers (section 8.1). */
  get isTrailers(): boolean {
    return this.fields.every((field) => isRegular(field));
  }
}

function byName(fields: readonly HeaderField[]): HeaderFields {
  const values = Object.create(null) as Record<string, string>;
  for (const { name, value } of fields) {
    const before = values[name];
    values[name] = before === undefined ? value : `${before}, ${value}`;
  }
  return values;
}

const REQUEST_FIELDS: ReadonlySet<string> = new Set([':method', ':scheme', ':path', ':authority']);
const CONNECTION_FIELDS: ReadonlySet<string> = new Set([
  'connection',
  'keep-alive',
  'proxy-connection',
  'transfer-encoding',
  'upgrade',
]);
/** Matches a valid header name: lower case, without control characters or spaces (section 8.2.1). */
const NAME = /^[!-9;-@[-~]+$/;
const FORBIDDEN_IN_VALUES = /[\0\r\n]/;

function isRequest(fields: readonly HeaderField[], values: HeaderFields): boolean {
  const firstRegular = fields.findIndex(({ name }) => !name.startsWith(':'));
  const pseudo = firstRegular === -1 ? fields : fields.slice(0, firstRegular);
  const regular = firstRegular === -1 ? [] : fields.slice(firstRegular);
  return (
    new Set(pseudo.map(({ name }) => name)).size === pseudo.length &&
    pseudo.every(({ name, value }) => REQUEST_FIELDS.has(name) && !FORBIDDEN_IN_VALUES.test(value)) &&
    regular.every((field) => isRegular(field)) &&
    Boolean(values[':method'] && values[':scheme'] && values[':path'])
  );
}

function isRegular({ name, value }: HeaderField): boolean {
  return (
    NAME.test(name) &&
    !FORBIDDEN_IN_VALUES.test(value) &&
    !CONNECTION_FIELDS.has(name) &&
    (name !== 'te' || value === 'trailers')
  );
}
