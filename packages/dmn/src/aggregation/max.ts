/** The MAX aggregator returns the largest collected number. If several are equal, it returns the first. */
import { compareNumbers } from '@grevy/feel';
import { ofNumbers } from './aggregator.js';

export const MAX = ofNumbers((left, right) => (compareNumbers(right, left) > 0 ? right : left));
