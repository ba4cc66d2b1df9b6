/** Dates, times and durations of FEEL: values, texts, arithmetic, comparison, properties, functions. */
export { DaysTimeDuration } from './days-time-duration.js';
export { FeelDateTime } from './feel-date-time.js';
export { FeelDate } from './feel-date.js';
export { FeelLocalDateTime } from './feel-local-date-time.js';
export { FeelLocalTime } from './feel-local-time.js';
export { FeelTime } from './feel-time.js';
export { parseDateTime } from './parse-date-time.js';
export { parseDuration, type FeelDuration } from './parse-duration.js';
export { parseTime } from './parse-time.js';
export * from './temporal-functions.js';
export { isTemporal, type Temporal } from './temporal.js';
export { UnparsableText } from './unparsable-text.js';
export { YearsMonthsDuration } from './years-months-duration.js';
export { parseZone, type ZoneOrOffset } from './zone.js';
