/**
 * HighwayHash with a 64-bit result, the checksum in the files of `nats-server`. Each 64-bit lane is computed as two 32-bit
 * halves, because BigInt is too slow for whole streams.
 */
const PACKET_BYTES = 32;
/** Offsets of the four vectors in the state, each of four little-endian lanes. */
const [V0, V1, MUL0, MUL1] = [0, 32, 64, 96];
const INITIAL_MULTIPLIERS = Buffer.from(
  'dbe6d5d5fe4cce2fa4093822299f31d013198a2e03707344243f6a8885a308d3' +
    '3bd39e10cb0ef593c0acf169b5f18a8cbe5466cf34e90c6c452821e638d01377',
  'hex',
).swap64();

const stateBytes = Buffer.alloc(4 * PACKET_BYTES);
/** With a DataView, the hash is several times slower. All supported platforms are little-endian. */
const state = new Int32Array(stateBytes.buffer);
const packetBytes = new Uint8Array(PACKET_BYTES);
const packet = new DataView(packetBytes.buffer);
const get = (offset: number): number => state[offset >> 2] ?? 0;
const set = (offset: number, word: number): void => void (state[offset >> 2] = word);
const byteAt = (offset: number): number => stateBytes[offset] ?? 0;

/** Computes the 64-bit hash of the bytes with a key of 32 bytes. */
export function highwayHash(key: Buffer, bytes: Buffer): bigint {
  stateBytes.set(INITIAL_MULTIPLIERS, MUL0);
  for (let at = 0; at < PACKET_BYTES; at += 4) {
    set(V0 + at, get(MUL0 + at) ^ key.readInt32LE(at));
    set(V1 + at, get(MUL1 + at) ^ key.readInt32LE(at ^ 4));
  }
  const input = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let offset = 0;
  for (; offset + PACKET_BYTES <= bytes.length; offset += PACKET_BYTES) update(input, offset);
  if (offset < bytes.length) updateWithRemainder(bytes.subarray(offset));
  for (let round = 0; round < 4; round++) {
    // The XOR with 20 permutes the vector: the bit of value 16 swaps the two halves of the vector, and the bit of value 4 swaps
    // the two halves of each lane.
    for (let at = 0; at < PACKET_BYTES; at += 4) packet.setInt32(at, get(V0 + (at ^ 20)), true);
    update(packet, 0);
  }
  for (const vector of [V1, MUL0, MUL1]) add(V0, get(vector), get(vector + 4));
  return stateBytes.readBigUInt64LE(V0);
}

function update(input: DataView, offset: number): void {
  for (let lane = 0; lane < PACKET_BYTES; lane += 8) {
    add(V1 + lane, input.getInt32(offset + lane, true), input.getInt32(offset + lane + 4, true));
    mix(V1 + lane, MUL0 + lane, V0 + lane);
    mix(V0 + lane, MUL1 + lane, V1 + lane);
  }
  for (let half = 0; half < PACKET_BYTES; half += 16) {
    addZipperMerge(V0 + half, V1 + half);
    addZipperMerge(V1 + half, V0 + half);
  }
}

function updateWithRemainder(rest: Buffer): void {
  const size = rest.length;
  for (let lane = 0; lane < PACKET_BYTES; lane += 8) add(V0 + lane, size, size);
  for (let at = V1; at < MUL0; at += 4) set(at, (get(at) << size) | (get(at) >>> (32 - size)));
  const aligned = size & ~3;
  packetBytes.fill(0).set(rest.subarray(0, aligned));
  if (size >= 16) packetBytes.set(rest.subarray(-4), 28);
  else if (size > aligned) {
    const picked = [aligned, (aligned + size) >> 1, size - 1].map((at) => rest.readUInt8(at));
    packetBytes.set(picked, 16);
  }
  update(packet, 0);
}

function add(lane: number, low: number, high: number): void {
  const before = get(lane);
  const sum = (before + low) | 0;
  const carry = ((before & low) | ((before | low) & ~sum)) >>> 31;
  set(lane, sum);
  set(lane + 4, (get(lane + 4) + high + carry) | 0);
}

function mix(lane: number, multiplier: number, other: number): void {
  add(lane, get(multiplier), get(multiplier + 4));
  const a = get(lane);
  const b = get(other + 4);
  const low = Math.imul(a, b);
  // The high half is computed in floating point. The product is inexact only in its low bits, which the rounding removes.
  const high = ((a >>> 0) * (b >>> 0) - (low >>> 0)) / 2 ** 32 + 0.5;
  set(multiplier, get(multiplier) ^ low);
  set(multiplier + 4, get(multiplier + 4) ^ high);
}

function addZipperMerge(target: number, source: number): void {
  add(
    target,
    wordOf(source + 3, source + 12, source + 2, source + 5),
    wordOf(source + 14, source + 1, source + 15, source),
  );
  add(
    target + 8,
    wordOf(source + 11, source + 4, source + 10, source + 13),
    wordOf(source + 9, source + 6, source + 8, source + 7),
  );
}

function wordOf(a: number, b: number, c: number, d: number): number {
  return byteAt(a) | (byteAt(b) << 8) | (byteAt(c) << 16) | (byteAt(d) << 24);
}
