/** The tests of `../random-commands.test.ts` with ten times as many cases. */
process.env['GREVY_RANDOM_RUNS'] ??= '300';
await import('../random-commands.test.js');
