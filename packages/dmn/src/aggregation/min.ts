/** The MIN aggregator returns the smallest collected number. If several are equal, it returns the first. */
import { compareNumbers } from '@grevy/feel';
import { ofNumbers } from './aggregator.js';

export const MIN = ofNumbers((left, right) => (compareNumbers(right, left) < 0 ? right : left));
