/** The messages of the control service (spec 05 §A3). Field numbers and names are those of its clients. */
import protobuf from 'protobufjs';

export const CONTROL_SERVICE = 'engine_protocol.EngineControl';

const { root } = protobuf.parse(
  `syntax = "proto3";
   package engine_protocol;
   message IncreaseTimeRequest { int32 milliseconds = 1; }
   message WaitRequest { int64 timeout = 1; }
   message RecordResponse { string recordJson = 1; }`,
);
const increaseTimeRequest = root.lookupType('engine_protocol.IncreaseTimeRequest');
const waitRequest = root.lookupType('engine_protocol.WaitRequest');
const recordResponse = root.lookupType('engine_protocol.RecordResponse');

/** The encoding of a request or response that has no fields. */
export const EMPTY_MESSAGE = new Uint8Array(0);

/**
 * Decodes the duration in a request that advances the clock.
 * @throws Error if the bytes are not a valid request
 */
export function millisecondsOf(request: Uint8Array): number {
  const { milliseconds } = increaseTimeRequest.decode(request) as protobuf.Message & { milliseconds: number };
  return milliseconds;
}

/**
 * Decodes the timeout in a request that waits for the engine.
 * @throws Error if the bytes are not a valid request
 */
export function timeoutMsOf(request: Uint8Array): number {
  const message = waitRequest.decode(request);
  return Number(waitRequest.toObject(message, { longs: Number, defaults: true })['timeout']);
}

export function recordMessage(recordJson: string): Uint8Array {
  return recordResponse.encode({ recordJson }).finish();
}
