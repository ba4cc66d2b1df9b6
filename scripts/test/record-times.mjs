// `npm run test:times`: records the times of the files that have passed in this checkout, by which CI selects files.
import { recordMeasurements } from './test-times.mjs';

const { measured, unknown } = recordMeasurements();
console.log(`Files with a new time: ${measured}. Files without any time: ${unknown}.`);
