/** `npm run explore`: runs the scenarios of new seeds, prints their findings, and exits with code 1 if there are any. */
import { messageOf } from '@grevy/protocol/message-of';
import { exploreSeeds } from './explore-seeds.js';
import { parseRunOptions, type RunOptions, USAGE } from './run-options.js';

let options: RunOptions;
try {
  options = parseRunOptions(process.argv.slice(2));
} catch (error) {
  console.error(`${messageOf(error)}\n${USAGE}`);
  process.exit(2);
}

console.log(`Exploring from seed ${options.firstSeed}.`);
const summary = await exploreSeeds(options, console.log);
const { user, system } = process.cpuUsage();
console.log(`\n${summary.format((user + system) / 1000)}`);
process.exitCode = summary.hasFindings ? 1 : 0;
