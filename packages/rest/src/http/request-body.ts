/** Bodies of requests: JSON as text, uploads as files. */
import { Readable } from 'node:stream';
import { type Components, MAX_TEXT_LENGTH, object, type Place, type Schema, type Shape } from '@grevy/api';
import { canonicalJson, type JsonText, MAX_NUMBER_LENGTH } from '@grevy/protocol';
import { decodeText, withUtf8Escapes } from '@grevy/protocol/text';
import { MAX_UPLOAD_PARTS } from '../limits.js';
import { badRequest, Problem } from '../problem.js';
import { readUpload, type Upload } from './upload.js';

const REQUEST_BODY = 'The request body';

export interface RequestBody {
  readonly contentType: string;
  /**
   * Reads the whole body.
   * @param sizeFactor the allowed size of the body, as a multiple of the maximum message size
   * @throws Problem if the body is too large or does not arrive in time
   */
  bytes(sizeFactor?: number): Promise<Uint8Array>;
  /**
   * Streams a body without holding all of it in memory.
   * @throws Problem in the same cases as `bytes`
   */
  stream(limits: StreamLimits): AsyncIterable<Buffer>;
}

/** Wraps a JSON text as a request body, for an operation that is called from within another request. */
export function bodyOfText(json: string): RequestBody {
  const bytes = Buffer.from(json);
  return {
    contentType: 'application/json',
    bytes: () => Promise.resolve(bytes),
    stream: () => Readable.from([bytes]),
  };
}

export interface StreamLimits {
  readonly maxBytes: number;
  /** The setting behind `maxBytes`, for the error message. */
  readonly setting: string;
  /** The bytes of memory that the caller needs while it reads the stream. */
  readonly heldBytes: number;
}

export interface BodyReader<T> {
  /** The content type of the body, or undefined for an operation without a body. */
  readonly contentType: string | undefined;
  readonly isRequired: boolean;
  read(body: RequestBody, place: Place): Promise<T | undefined>;
  shape(components: Components): Shape;
}

/** A reader that ignores any body. */
export const NO_BODY: BodyReader<undefined> = {
  contentType: undefined,
  isRequired: false,
  read: async () => undefined,
  shape: () => ({}),
};

export function jsonBody<T>(schema: Schema<T>, sizeFactor?: number): BodyReader<T> {
  return {
    contentType: 'application/json',
    isRequired: true,
    read: async (body, place) => {
      const json = parseJson(await body.bytes(sizeFactor), REQUEST_BODY);
      if (json === undefined) throw badRequest('Required request body is missing');
      return schema.read(json, place);
    },
    shape: (components) => schema.shape(components),
  };
}

/** A body that may be missing or null, which means `{}`. */
export function optionalJsonBody<T>(schema: Schema<T>): BodyReader<T> {
  return {
    contentType: 'application/json',
    isRequired: false,
    read: async (body, place) => {
      const json = parseJson(await body.bytes(), REQUEST_BODY);
      return schema.read(json === undefined || json === 'null' ? ('{}' as JsonText) : json, place);
    },
    shape: (components) => schema.shape(components),
  };
}

const NO_FIELDS = optionalJsonBody(object({}));

/** A reader for a command without fields. It rejects any field that is sent, because the field would have no effect. */
export const EMPTY_BODY: BodyReader<undefined> = {
  ...NO_BODY,
  read: async (body, place) => {
    await NO_FIELDS.read(body, place);
    return undefined;
  },
};

/**
 * Parses a JSON body, and returns undefined if it has only white space.
 * @param subject the name of the body in error messages
 */
export function parseJson(bytes: Uint8Array, subject: string): JsonText | undefined {
  const text = utf8Text(bytes, subject);
  const parsed = canonicalJson(text);
  switch (parsed.kind) {
    case 'value':
      if (text.slice(parsed.end).trim() !== '') {
        throw badRequest(`${subject} must be one JSON value, but continues after character ${parsed.end}`);
      }
      return parsed.text;
    case 'empty':
      return undefined;
    case 'malformed':
      throw badRequest(`${subject} is not valid JSON: see character ${parsed.offset + 1}`);
    case 'integerOutOfRange':
      throw badRequest(`${subject} has an integer of more than ${MAX_NUMBER_LENGTH} characters`);
  }
}

/**
 * Parses a URL-encoded form or a query.
 * @throws Problem if it is not UTF-8
 */
export function formFields(form: string | Uint8Array, subject: string): URLSearchParams {
  try {
    return new URLSearchParams(withUtf8Escapes(typeof form === 'string' ? form : decodeText(form, 'utf-8')));
  } catch {
    throw badRequest(`${subject} is not encoded as UTF-8`);
  }
}

function utf8Text(bytes: Uint8Array, subject: string): string {
  try {
    return decodeText(bytes, 'utf-8');
  } catch {
    throw badRequest(`${subject} is not encoded as UTF-8`);
  }
}

/**
 * Checks that a request body is a multipart form.
 * @throws Problem (415) if it is not
 */
export function checkIsMultipart({ contentType }: RequestBody): void {
  if (/^multipart\/form-data\b/i.test(contentType)) return;
  const found = contentType === '' ? 'none' : `'${contentType}'`;
  const detail = `Expected the content type multipart/form-data, but was ${found}`;
  throw new Problem(415, 'Unsupported Media Type', detail);
}

/** A reader for the files and text fields of a multipart form. */
export const uploadBody: BodyReader<Upload> = {
  contentType: 'multipart/form-data',
  isRequired: true,
  read: async (body) => {
    checkIsMultipart(body);
    return readUpload(body.contentType, await body.bytes());
  },
  shape: () => ({
    type: 'object',
    properties: {
      resources: { type: 'array', items: { type: 'string', format: 'binary' }, maxItems: MAX_UPLOAD_PARTS },
      tenantId: { type: 'string', maxLength: MAX_TEXT_LENGTH },
    },
    required: ['resources'],
  }),
};

/** The bytes of one file. */
export const fileBody: BodyReader<Uint8Array> = {
  contentType: 'application/octet-stream',
  isRequired: true,
  read: (body) => body.bytes(),
  shape: () => ({ type: 'string', format: 'binary' }),
};
