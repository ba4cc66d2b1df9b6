/** The status with which a call of gRPC ends: its code, its description and its details (gRPC over HTTP/2, "Responses"). */
import { ErrorCode, type StreamEnd } from '@grevy/http2';
import protobuf from 'protobufjs';
import { GatewayError, statusName, type StatusDetail, type StatusName } from '../gateway-error.js';
import type { ResponseHeaders } from './http2-connection.js';

const { root } = protobuf.parse(
  `syntax = "proto3";
   package google.rpc;
   message Any { string type_url = 1; bytes value = 2; }
   message Status { int32 code = 1; string message = 2; repeated Any details = 3; }`,
  { keepCase: true },
);
const statusType = root.lookupType('google.rpc.Status');
const DETAIL_TYPE = /\/google\.rpc\.Status$/;

const HTTP_OK = 200;

/** Maps the HTTP status of a response without a gRPC status, which comes from a proxy, to a gRPC code. */
const CODE_OF_HTTP_STATUS: Readonly<Record<number, StatusName>> = {
  400: 'INTERNAL',
  401: 'UNAUTHENTICATED',
  403: 'PERMISSION_DENIED',
  404: 'UNIMPLEMENTED',
  429: 'UNAVAILABLE',
  502: 'UNAVAILABLE',
  503: 'UNAVAILABLE',
  504: 'UNAVAILABLE',
};

/** Returns the error that the trailers describe, or undefined if the status is OK. */
export function errorOfTrailers(
  call: string,
  httpStatus: number | undefined,
  trailers: ResponseHeaders,
): GatewayError | undefined {
  const status = trailers['grpc-status'];
  if (status === '0') return undefined;
  if (status === undefined) return errorOfHttpStatus(call, httpStatus);
  const details = trailers['grpc-status-details-bin'];
  return new GatewayError(
    call,
    statusName(Number(status)),
    decodedMessage(trailers['grpc-message'] ?? ''),
    details === undefined ? [] : decodedDetails(Buffer.from(details, 'base64')),
  );
}

export function errorOfHttpStatus(call: string, status: number | undefined): GatewayError {
  if (status === undefined || status === HTTP_OK) {
    return new GatewayError(call, 'UNKNOWN', 'The response ended without a gRPC status');
  }
  return new GatewayError(
    call,
    CODE_OF_HTTP_STATUS[status] ?? 'UNKNOWN',
    `Received HTTP status code ${status}`,
  );
}

/** The error of a stream that ended without trailers. */
export function errorOfStreamEnd(
  call: string,
  { errorCode, error, isConnectionLost }: StreamEnd,
): GatewayError {
  const failed = (code: StatusName, description: string, isUnsent = false): GatewayError =>
    new GatewayError(call, code, description, [], isUnsent, error === undefined ? {} : { cause: error });
  if (errorCode === ErrorCode.REFUSED_STREAM) {
    return failed('UNAVAILABLE', 'Stream refused by server', true);
  }
  if (isConnectionLost) return failed('UNAVAILABLE', 'Connection dropped');
  switch (errorCode) {
    case ErrorCode.NO_ERROR:
      return errorOfHttpStatus(call, undefined);
    case ErrorCode.CANCEL:
      return failed('CANCELLED', 'Call cancelled');
    case ErrorCode.ENHANCE_YOUR_CALM:
      return failed('RESOURCE_EXHAUSTED', 'Bandwidth exhausted or memory limit exceeded');
    case ErrorCode.INADEQUATE_SECURITY:
      return failed('PERMISSION_DENIED', 'Protocol not secure enough');
    default:
      return failed('INTERNAL', `Received RST_STREAM with code ${errorCode}`);
  }
}

/** Decodes a percent-encoded UTF-8 message. A malformed message is returned unchanged. */
function decodedMessage(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Decodes the status details. Unreadable details are omitted, because the status is valid without them. */
function decodedDetails(trailer: Uint8Array): readonly StatusDetail[] {
  try {
    return statusMessage(trailer)
      .details.filter(({ type_url }) => DETAIL_TYPE.test(type_url))
      .map(({ value }) => {
        const { code, message } = statusMessage(value);
        return { code: statusName(code), message };
      });
  } catch {
    return [];
  }
}

interface StatusMessage {
  readonly code: number;
  readonly message: string;
  readonly details: readonly { readonly type_url: string; readonly value: Uint8Array }[];
}

function statusMessage(bytes: Uint8Array): StatusMessage {
  return statusType.toObject(statusType.decode(bytes), { defaults: true, arrays: true }) as StatusMessage;
}
