/**
 * HPACK's dynamic table: the header fields that both ends of a connection remember, indexed newest first (RFC 7541, section
 * 2.3.2).
 *
 * Invariant: `bytes` is the total size of the fields and never exceeds `maxBytes`; the oldest fields are evicted first.
 */
import type { HeaderField } from './static-table.js';

/** The bytes that each field counts in addition to its name and value (section 4.1). */
const FIELD_OVERHEAD = 32;

export function fieldBytes(name: string, value: string): number {
  return name.length + value.length + FIELD_OVERHEAD;
}

export class DynamicTable {
  /** The fields, oldest first. The entries before the index `#first` have been evicted. */
  #fields: HeaderField[] = [];
  #first = 0;
  #bytes = 0;
  #added = 0;

  constructor(private maxBytes: number) {}

  get length(): number {
    return this.#fields.length - this.#first;
  }

  /** The number of fields ever added, which is also the sequence number of the next field. */
  get added(): number {
    return this.#added;
  }

  /** Returns the field at an index, where 0 is the newest field. */
  at(index: number): HeaderField | undefined {
    return index < this.length ? this.#fields[this.#fields.length - 1 - index] : undefined;
  }

  /** Adds a field, unless it is larger than the whole table, which empties it. */
  add(field: HeaderField): void {
    const bytes = fieldBytes(field.name, field.value);
    this.#shrinkTo(this.maxBytes - bytes);
    if (bytes > this.maxBytes) return;
    this.#added += 1;
    this.#fields.push(field);
    this.#bytes += bytes;
  }

  resize(maxBytes: number): void {
    this.maxBytes = maxBytes;
    this.#shrinkTo(maxBytes);
  }

  #shrinkTo(bytes: number): void {
    while (this.#bytes > bytes && this.length > 0) {
      const oldest = this.#fields[this.#first];
      if (oldest === undefined) break;
      this.#bytes -= fieldBytes(oldest.name, oldest.value);
      this.#first += 1;
    }
    if (this.#first > this.length) {
      this.#fields = this.#fields.slice(this.#first);
      this.#first = 0;
    }
  }
}
