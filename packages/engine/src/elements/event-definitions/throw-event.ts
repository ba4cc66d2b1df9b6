/**
 * The processor type of an intermediate throw event or end event. The other files of this folder implement one event definition
 * each.
 */
import type { EndEvent, IntermediateThrowEvent } from '@grevy/bpmn';

export type ThrowEvent<Definition> = (IntermediateThrowEvent | EndEvent) & { readonly event: Definition };
