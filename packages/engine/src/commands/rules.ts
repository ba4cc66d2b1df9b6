/** RULES STORE: replaces the rules of the installation, unless another broker has changed them meanwhile (ADR 340). */
import { NO_KEY } from '@grevy/protocol';
import type { CommandHandler } from './handler.js';

export const storeRules: CommandHandler<'RULES'> = {
  process(processing, { value }) {
    const { version } = processing.state.rules.value;
    if (value.version !== version + 1) {
      const reason = `Expected to store version ${value.version} of the rules, but the stored version is ${version}`;
      return processing.rejectAndRespond('INVALID_STATE', reason);
    }
    processing.event('RULES', 'STORED', NO_KEY, value);
    processing.respond('RULES', 'STORED', NO_KEY, value);
  },
};
