/**
 * The one list of known faults. A listed test states the right behaviour and has to fail. Once the test passes, the run is red until
 * the entry is removed.
 */
import { beforeEach } from 'vitest';

interface ExpectedFailure {
  readonly file: string;
  /** The test's own title, without those of its suites. */
  readonly test: string;
  readonly fault: string;
}

const ROUND_TRIPS = 'packages/simulator/test/findings/round-trips.system.test.ts';
const THROWN_EVENTS = 'packages/simulator/test/findings/thrown-events-and-moving-tokens.system.test.ts';

const EXPECTED_FAILURES: readonly ExpectedFailure[] = [
  {
    file: ROUND_TRIPS,
    test: 'a subscription behind a failed output mapping is judged correctly through searches',
    fault: 'The imported element lacks its subscriptions, which could not fire.',
  },
  {
    file: ROUND_TRIPS,
    test: 'a declined message behind a failed output mapping is judged correctly through records',
    fault: 'The import opens the subscription again, although it cannot fire.',
  },
  {
    file: ROUND_TRIPS,
    test: 'the order of the tokens at two joins is judged correctly through searches',
    fault:
      'Searches do not show in which order the tokens have arrived, so a later migration visits them in another.',
  },
  {
    file: ROUND_TRIPS,
    test: 'a partition that has never had a deployment is judged correctly through records',
    fault:
      'The first events of the partition are not exported, so complete records get the finding incomplete-source.',
  },
  {
    file: THROWN_EVENTS,
    test: 'a thrown signal interrupts a moving token at the same element on one partition and on three',
    fault:
      'A signal takes effect at once on its own partition, and after the next steps of the instances on the others.',
  },
  {
    file: 'packages/simulator/test/lasting-faults.system.test.ts',
    test: 'given followers that were deposed twice, then they replace an isolated leader within 30 s',
    fault:
      'The election backoff cannot tell a leader that is cut off from one that processes a slow command.',
  },
  {
    file: 'packages/feel/test/forms/feelin.system.test.ts',
    test: 'compares with the copy of feelin that form-js loads',
    fault:
      'Forms follow feelin 6, because feelin 7, which form-js loads, gives null for expressions that deployed forms use.',
  },
  ...[
    'orders survive a crash, a backup and a restore, and a batch file handles their jobs',
    'a history that the log no longer has is repaired after damage, and restored after its loss',
    'grevy coverage runs npm',
    'grevy coverage runs npm.cmd',
    'Ctrl-C ends the demo, and removes its files',
  ].map((test) => ({
    file: 'e2e/install/platforms.test.ts',
    test,
    fault: "Node.js 26 does not start under Debian 12's Wine 8, so nothing is known about Windows.",
  })),
  ...['find:{claimNo}', 'tag:urgent'].map((line) => ({
    file: 'e2e/history/long-history.test.ts',
    test: `Search among all tags: ${line}`,
    fault: 'No index finds a tag, so the complete search reads the tags of all instances.',
  })),
];

beforeEach(({ task }) => {
  if (!EXPECTED_FAILURES.some(({ file, test }) => file === task.file.name && test === task.name)) return;
  Object.assign(task, { fails: true });
  Object.assign(task.meta, { isExpectedFailure: true });
});
