/** The tests of `../random-processes.test.ts` with ten times as many cases. */
process.env['GREVY_RANDOM_RUNS'] ??= '350';
await import('../random-processes.test.js');
