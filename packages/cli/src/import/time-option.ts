/** The options `--since` and `--until` of the commands that read records. */
import { dateCondition, SearchError } from '@grevy/api/search';
import { UsageFailure } from '../terminal/failure.js';

export const TIME_HELP = 'such as 2026-12-01, 2026-12-01T18:00, or 30d for thirty days ago';

const DAY_MS = 24 * 60 * 60_000;

/**
 * Parses a time option into epoch milliseconds. A date without a time means the start of that day in the local time zone.
 * @throws UsageFailure if the text is invalid
 */
export function timeOption(flag: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (/^\d{1,5}d$/.test(text)) return Date.now() - Number.parseInt(text, 10) * DAY_MS;
  try {
    return Date.parse(String(Object.values(dateCondition(`>=${text}`, flag))[0]));
  } catch (error) {
    if (!(error instanceof SearchError)) throw error;
    throw new UsageFailure(`${flag} needs a time ${TIME_HELP}, but was "${text}"`);
  }
}
