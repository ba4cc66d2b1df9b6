/**
 * The types of event appliers. An applier changes the state for one event. No other code changes the state, so a replay runs only
 * the appliers.
 */
import type { AnyRecord, Key, ValueOf, ValueType } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';

interface ApplierMethods<V extends ValueType> {
  apply(state: EngineState, key: Key, value: ValueOf<V>, timestampMs: number): void;
  applyAny(state: EngineState, key: Key, value: AnyRecord['value'], timestampMs: number): void;
}

/** Applies one event. It must depend on nothing but the state and the record. */
export type Applier<V extends ValueType> = ApplierMethods<V>['apply'];

/** An applier with its value type erased, for the kernel. The table in appliers.ts ensures that it gets only its own events. */
export type AnyApplier = ApplierMethods<ValueType>['applyAny'];

/** The applier of events that only inform consumers of the log, and do not change the state. */
export const noChange = (): void => undefined;
