/** Validates the boundary events of one activity together. */
import type { Rule } from '../rule.js';
import { duplicateTriggers } from './catch-event-duplicates.js';

export const activityRule: Rule = function* (activity, document) {
  const events = document.boundaryEventsOf(activity);
  yield* duplicateTriggers(events, document);
};
