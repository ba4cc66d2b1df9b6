/** Parses the peer's SETTINGS frames (RFC 9113, section 6.5). */
import { ConnectionError, ErrorCode, MAX_31_BITS, Setting, SETTING_BYTES } from './frames.js';
import { MAX_FRAME_BYTES } from './limits.js';

/** The settings in one SETTINGS frame. An undefined setting keeps its previous value. */
export interface PeerSettings {
  headerTableBytes?: number;
  maxStreams?: number;
  streamWindow?: number;
}

const LARGEST_FRAME_BYTES = 2 ** 24 - 1;

/**
 * Parses the payload of a SETTINGS frame.
 * @throws ConnectionError if a value is not allowed
 */
export function readSettings(payload: Buffer, mayTakePushes: boolean): PeerSettings {
  if (payload.length % SETTING_BYTES !== 0) {
    throw new ConnectionError(ErrorCode.FRAME_SIZE_ERROR, 'A frame of SETTINGS has a wrong size');
  }
  const settings: PeerSettings = {};
  for (let start = 0; start < payload.length; start += SETTING_BYTES) {
    const value = payload.readUInt32BE(start + 2);
    switch (payload.readUInt16BE(start)) {
      case Setting.HEADER_TABLE_SIZE:
        settings.headerTableBytes = value;
        break;
      case Setting.MAX_CONCURRENT_STREAMS:
        settings.maxStreams = value;
        break;
      case Setting.INITIAL_WINDOW_SIZE:
        if (value > MAX_31_BITS) throw notAllowed(ErrorCode.FLOW_CONTROL_ERROR, 'window', value);
        settings.streamWindow = value;
        break;
      case Setting.MAX_FRAME_SIZE:
        // The peer's maximum frame size is validated but not stored. This side never sends frames above 16 KiB, which every peer
        // must accept.
        if (value < MAX_FRAME_BYTES || value > LARGEST_FRAME_BYTES) {
          throw notAllowed(ErrorCode.PROTOCOL_ERROR, 'largest frame', value);
        }
        break;
      case Setting.ENABLE_PUSH:
        if (value > (mayTakePushes ? 1 : 0)) throw notAllowed(ErrorCode.PROTOCOL_ERROR, 'push', value);
    }
  }
  return settings;
}

function notAllowed(code: number, what: string, value: number): ConnectionError {
  return new ConnectionError(code, `The setting of its ${what} is not allowed: ${value}`);
}
