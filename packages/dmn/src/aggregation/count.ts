/** The COUNT aggregator counts the matching rules, regardless of their outputs. */
import { success } from '../evaluation/outcome.js';
import type { Aggregator } from './aggregator.js';

export const COUNT: Aggregator = (values) => success(values.length);
