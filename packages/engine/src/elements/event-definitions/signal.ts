/** Implements signal throw events: the signal is broadcast, and the token moves on (spec 11 §11.15, spec 12 §12.13.4). */
import type { SignalEventDefinition } from '@grevy/bpmn';
import { NO_KEY, utf8Size, VALUE_TYPES } from '@grevy/protocol';
import { evaluateString } from '../../behaviours/variables/expressions.js';
import { MAX_COMPACT_BATCH_EXPANSION } from '../../limits.js';
import { localDocument } from '../../state/variable-scopes.js';
import type { ElementProcessor } from '../element.js';
import type { ThrowEvent } from './throw-event.js';

/** The estimated size of the records that start a process instance, without its variables. */
const START_RECORDS_BYTES = 1024;

export const throwSignal: ElementProcessor<ThrowEvent<SignalEventDefinition>, string> = {
  evaluate: ({ processing, element, key }) => evaluateString(processing, element.event.name, key),

  /** The signal carries the variables that are local to the event: the results of its input mappings. */
  beforeActivated({ processing, key, value }, signalName) {
    const variables = localDocument(processing.state, key);
    // All processes that the signal starts are started in a single later batch. If their records would not fit into one batch,
    // this throw event gets an incident now, before the signal is sent.
    const starts = processing.state.signalSubscriptions
      .ofSignal(signalName, value.tenantId)
      .filter((each) => each.value.catchEventInstanceKey === NO_KEY);
    const startBytes = starts.length === 0 ? 0 : starts.length * (utf8Size(variables) + START_RECORDS_BYTES);
    processing.batch.requireCapacityFor((2 * startBytes) / MAX_COMPACT_BATCH_EXPANSION);
    processing.chain.loops?.starts(value.processInstanceKey, starts, processing.state);
    processing.followUp(
      'SIGNAL',
      'BROADCAST',
      processing.newKey(),
      VALUE_TYPES.SIGNAL.value.create({ signalName, variables, tenantId: value.tenantId }),
    );
  },

  afterActivated: () => 'complete',
};
