/** The size of the heap, and of the values in it. */
import { getHeapStatistics } from 'node:v8';

/** The estimated bytes of a reference to a value, plus the value's object header. */
const VALUE_OVERHEAD_BYTES = 24;

/** Converts a share of this thread's heap limit, from 0 to 1, to bytes. */
export function bytesOfHeap(share: number): number {
  return Math.floor(getHeapStatistics().heap_size_limit * share);
}

/** Estimates the memory of plain data without cycles. A character counts as one byte, although it may take two. */
export function estimatedBytes(data: unknown): number {
  let bytes = 0;
  for (const open = [data]; open.length > 0; bytes += VALUE_OVERHEAD_BYTES) {
    const value = open.pop();
    if (typeof value === 'string') bytes += value.length;
    else if (ArrayBuffer.isView(value)) bytes += value.byteLength;
    else if (typeof value === 'object' && value !== null)
      for (const part of Object.values(value)) open.push(part);
  }
  return bytes;
}
