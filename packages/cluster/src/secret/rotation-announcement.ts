/** The announcements that processes with a new cluster secret exchange. They are neither stored nor logged. */
import { scrypt } from 'node:crypto';
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import { isObject } from '../jetstream/jetstream-api.js';
import type { PeerState } from './rotation-step.js';

export interface RotationAnnouncement extends PeerState {
  readonly serverId: string;
  /** The fingerprint of the new secret. */
  readonly fingerprint: string;
  /** The address of the process's route port. If none is advertised, the host is the address from which its routes connect. */
  readonly address: { readonly advertised?: string | undefined; readonly port: number };
  /** The addresses of the brokers that the sender is connected to, for receivers that have reached only some brokers. */
  readonly brokers: readonly string[];
}

/**
 * The scrypt parameters for the fingerprint of a secret. They make guessing expensive: each guess costs 32 MB of memory, and the
 * fingerprint is too short to confirm a guess with certainty.
 */
const SCRYPT = { N: 2 ** 15, r: 8, p: 1, maxmem: 64 * 1024 * 1024 } as const;
const FINGERPRINT_BYTES = 4;

export function fingerprintOf(password: string, clusterName: string): Promise<string> {
  return new Promise((resolve, reject) => {
    scrypt(password, `grevy secret rotation ${clusterName}`, FINGERPRINT_BYTES, SCRYPT, (error, bytes) => {
      if (error === null) resolve(bytes.toString('hex'));
      else reject(error);
    });
  });
}

/** Parses the announcement of a secret rotation. Returns undefined if the text is not such an announcement. */
export function decodeAnnouncement(text: string): RotationAnnouncement | undefined {
  const value = tryParseJson(text);
  return isAnnouncement(value) ? value : undefined;
}

function isAnnouncement(value: unknown): value is RotationAnnouncement {
  if (!isObject(value)) return false;
  const { serverId, fingerprint, hasSwitched, isSettled, address, brokers } = value;
  return (
    typeof serverId === 'string' &&
    typeof fingerprint === 'string' &&
    typeof hasSwitched === 'boolean' &&
    typeof isSettled === 'boolean' &&
    isObject(address) &&
    Array.isArray(brokers)
  );
}
