/**
 * The trailers of a failed call: `grpc-message` and, as `google.rpc.Status`, `grpc-status-details-bin` (spec 01 §2.1).
 *
 * Invariant: both together stay below a limit, because clients and proxies drop responses with larger headers and
 * then show an error that says nothing. A longer description ends after a whole line, and says how many more there are.
 */
import protobuf from 'protobufjs/minimal.js';
import { MAX_STATUS_HEADER_BYTES } from '../limits.js';
import { percentEncoded } from './percent-encoding.js';
import type { GrpcError, StatusDetail } from './status.js';

const STATUS_TYPE_URL = 'type.googleapis.com/google.rpc.Status';
/** Wire tags of google.rpc.Status {1 code, 2 message, 3 details} and google.protobuf.Any {1 type_url, 2 value}. */
const TAG = { code: 8, message: 18, details: 26, typeUrl: 10, value: 18 } as const;

export interface StatusTrailers {
  /** The value of `grpc-message`, percent-encoded. */
  readonly message: string;
  /** The serialized `google.rpc.Status`; undefined for errors that are sent without it. */
  readonly detailsBin: Uint8Array | undefined;
  /** Whether the error's description was truncated to fit the size limit. */
  readonly isCut?: boolean;
}

/** Returns the trailers for an error, truncated to fit into `maxBytes`. */
export function statusTrailers(error: GrpcError, maxBytes = MAX_STATUS_HEADER_BYTES): StatusTrailers {
  let trailers = trailersWith(error, wellFormed(error.message), error.details);
  if (headerBytes(trailers) <= maxBytes) return trailers;
  // To fit the limit, first drop the details, then find the longest prefix of the description that fits by binary search.
  trailers = trailersWith(error, wellFormed(error.message), []);
  let fits = 0;
  let tooLong = error.message.length + 1;
  if (headerBytes(trailers) <= maxBytes) return trailers;
  while (tooLong - fits > 1) {
    const length = (fits + tooLong) >> 1;
    const candidate = trailersWith(error, wellFormed(beginning(error.message, length)), []);
    if (headerBytes(candidate) <= maxBytes) {
      fits = length;
      trailers = candidate;
    } else {
      tooLong = length;
    }
  }
  return { ...trailers, isCut: true };
}

/** Truncates a text to at most `length` characters, at a line break if possible, and appends a note about the omitted rest. */
function beginning(text: string, length: number): string {
  const end = text.lastIndexOf('\n', length);
  if (end <= 0) return `${text.slice(0, length)}… (cut)`;
  const more = text
    .slice(end + 1)
    .trimEnd()
    .split('\n').length;
  return `${text.slice(0, end)}\n… and ${more} more ${more === 1 ? 'line' : 'lines'}`;
}

function trailersWith(error: GrpcError, message: string, details: readonly StatusDetail[]): StatusTrailers {
  return {
    message: percentEncoded(message),
    detailsBin: error.detailsTrailer === 'plain' ? undefined : encodeStatus(error.code, message, details),
  };
}

/** Returns the size of both trailers on the wire, where the details are in base64. */
function headerBytes({ message, detailsBin }: StatusTrailers): number {
  return message.length + Math.ceil(((detailsBin?.length ?? 0) * 4) / 3);
}

/** Replaces lone surrogates, which have no UTF-8 form. */
function wellFormed(text: string): string {
  return text.replace(/[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]/g, '\uFFFD');
}

function encodeStatus(code: number, message: string, details: readonly StatusDetail[]): Uint8Array {
  const writer = protobuf.Writer.create().uint32(TAG.code).int32(code).uint32(TAG.message).string(message);
  for (const detail of details) {
    writer
      .uint32(TAG.details)
      .fork()
      .uint32(TAG.typeUrl)
      .string(STATUS_TYPE_URL)
      .uint32(TAG.value)
      .bytes(encodeStatus(detail.code, wellFormed(detail.message), []))
      .ldelim();
  }
  return writer.finish();
}
