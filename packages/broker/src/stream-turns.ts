/** The open job streams by job type. The streams that are allowed to see a job are chosen round-robin. */

interface Stream {
  readonly streamId: number;
  readonly jobType: string;
  readonly tenantIds: readonly string[];
  readonly processIds?: readonly string[] | undefined;
}

export class StreamTurns<S extends Stream> {
  readonly #byType = new Map<string, S[]>();
  readonly #byId = new Map<number, S>();
  /** For each job type, the index of the stream that was chosen last. */
  readonly #turns = new Map<string, number>();

  get size(): number {
    return this.#byId.size;
  }

  [Symbol.iterator](): IterableIterator<S> {
    return this.#byId.values();
  }

  add(stream: S): void {
    this.#byId.set(stream.streamId, stream);
    this.#byType.set(stream.jobType, [...(this.#byType.get(stream.jobType) ?? []), stream]);
  }

  remove(streamId: number): void {
    const stream = this.#byId.get(streamId);
    if (stream === undefined) return;
    this.#byId.delete(streamId);
    const rest = (this.#byType.get(stream.jobType) ?? []).filter((other) => other !== stream);
    if (rest.length > 0) {
      this.#byType.set(stream.jobType, rest);
    } else {
      this.#byType.delete(stream.jobType);
      this.#turns.delete(stream.jobType);
    }
  }

  get(streamId: number): S | undefined {
    return this.#byId.get(streamId);
  }

  /**
   * Returns the next job stream for this job type, round-robin. Returns undefined if no stream may receive the jobs of this
   * tenant and process.
   */
  next(jobType: string, tenantId: string, processId: string): S | undefined {
    const streams = this.#byType.get(jobType) ?? [];
    for (let tried = 0; tried < streams.length; tried += 1) {
      const turn = ((this.#turns.get(jobType) ?? 0) + 1) % streams.length;
      this.#turns.set(jobType, turn);
      const stream = streams[turn];
      if (stream?.tenantIds.includes(tenantId) === true && stream.processIds?.includes(processId) !== false)
        return stream;
    }
    return undefined;
  }
}
