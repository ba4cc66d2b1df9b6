/**
 * The gateway's protobuf contract at run time: the codec of each call, derived from gateway.proto.
 *
 * Requests are decoded strictly: malformed wire data, a length beyond the message, invalid UTF-8 and too deep nesting
 * throw. Absent fields have their proto3 default, 64-bit integers stay exact.
 */
import { GATEWAY_CONTRACT } from '@grevy/protocol/gateway-messages/contract';
import { compacted } from '@grevy/runtime/memory';
import protobuf from 'protobufjs';
import { droppedFields, type UnknownFieldListener } from './dropped-fields.js';
import type { ActivatedJob, ServerStreamingCalls, UnaryCalls } from './messages.js';
import { oversizedField } from './oversized-field.js';

/** Every call by name, with its request and response. */
export type Calls = UnaryCalls & ServerStreamingCalls;

/** How the messages of one call are read and written. */
export interface CallCodec<N extends keyof Calls> {
  /** HTTP/2 path: `/gateway_protocol.Gateway/<call>`. */
  readonly path: string;
  /**
   * Decodes a request.
   * @throws Error if the bytes are not a valid request of this call
   */
  decodeRequest(bytes: Uint8Array): Calls[N]['request'];
  /** Returns an error message for each known field whose value `decodeRequest` has dropped. */
  droppedFields(bytes: Uint8Array, onUnknown: UnknownFieldListener): readonly string[];
  /** Returns an error message for the first string or list that exceeds its maximum size, or undefined. */
  oversizedField(bytes: Uint8Array): string | undefined;
  encodeResponse(response: Calls[N]['response']): Uint8Array;
}

export const GATEWAY_SERVICE = 'gateway_protocol.Gateway';

const root = loadContract();
const service = root.lookupService(GATEWAY_SERVICE);
const activatedJob = root.lookupType('gateway_protocol.ActivatedJob');

function loadContract(): protobuf.Root {
  const contract = protobuf.Root.fromJSON(GATEWAY_CONTRACT);
  contract.resolveAll();
  correctDefaults(contract);
  return contract;
}

/**
 * Corrects protobufjs's defaults for absent fields: `bytes` become an empty `Uint8Array` instead of an array, and optional fields
 * become undefined instead of null or zero.
 */
function correctDefaults(namespace: protobuf.NamespaceBase): void {
  for (const nested of namespace.nestedArray) {
    if (nested instanceof protobuf.Type) {
      const bytes = nested.fieldsArray.filter(({ type, repeated }) => type === 'bytes' && !repeated);
      for (const { name } of bytes) {
        Object.defineProperty(nested.ctor.prototype, name, { value: new Uint8Array(0), writable: true });
      }
      for (const { name } of nested.fieldsArray.filter(({ partOf }) => partOf)) {
        Object.defineProperty(nested.ctor.prototype, name, { value: undefined, writable: true });
      }
    }
    if (nested instanceof protobuf.Namespace) correctDefaults(nested);
  }
}

export function callCodec<N extends keyof Calls>(name: N): CallCodec<N> {
  const method = service.methods[name];
  if (method === undefined) throw new Error(`gateway.proto has no call ${name}`);
  const request = service.lookupType(method.requestType);
  const response = service.lookupType(method.responseType);
  // Decoded `bytes` fields are slices of the receive buffer. Copy the request first, so that a waiting command does not retain
  // that buffer.
  const keepsSlices = hasBytes(request);
  return {
    path: `/${GATEWAY_SERVICE}/${name}`,
    decodeRequest: (bytes) => request.decode(keepsSlices ? compacted(bytes) : bytes),
    droppedFields: (bytes, onUnknown) => droppedFields(request, bytes, onUnknown),
    oversizedField: (bytes) => oversizedField(request, bytes),
    encodeResponse: (message) => response.encode(message).finish(),
  };
}

function hasBytes({ fieldsArray }: protobuf.Type): boolean {
  return fieldsArray.some(
    ({ type, resolvedType }) =>
      type === 'bytes' || (resolvedType instanceof protobuf.Type && hasBytes(resolvedType)),
  );
}

/** Returns the encoded size of a job in bytes, excluding the tag and length that precede it in a response. */
export function activatedJobSize(job: ActivatedJob): number {
  return activatedJob.encode(job).pos;
}
