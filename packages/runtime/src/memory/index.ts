/** `@grevy/runtime/memory`: helpers that read from peers so that a limit on received bytes also limits memory (ADR 273). */
export { ByteAccumulator, compacted } from './byte-accumulator.js';
export { ByteBudget } from './byte-budget.js';
export { FairBudget, type Reservation } from './fair-budget.js';
export { type FrameFormat, FrameSplitter } from './frame-splitter.js';
export { bytesOfHeap, estimatedBytes } from './heap-size.js';
export { holdBack } from './hold-back.js';
export { type RequestSlot, RequestSlots } from './request-slots.js';
export { readAll } from './read-all.js';
