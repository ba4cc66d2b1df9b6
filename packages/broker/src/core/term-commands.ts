/**
 * Writes the commands that a partition needs at most once in each leader's term: commands that apply the broker's settings, and
 * commands that complete an upgrade. Each command waits until every broker of the cluster can read it.
 */
import {
  type DueCommand,
  dueGroupNames,
  dueListenerConfiguration,
  dueLowestKey,
  dueReadyRoleUpgrade,
  editedPolicies,
  type Engine,
} from '@grevy/engine';
import { FEATURE_LEVELS, NO_KEY } from '@grevy/protocol';
import { FEATURE_LEVEL_CHECK_MS } from '../limits.js';
import type { CheckOutlet } from './check-outlet.js';
import type { Moment } from './moment.js';
import { Period } from './period.js';

interface TermCommand {
  readonly featureLevel: number;
  /** Returns the commands to write, or undefined if the partition does not need them. */
  readonly find: (engine: Engine) => DueCommand | readonly DueCommand[] | undefined;
}

const TERM_COMMANDS: readonly TermCommand[] = [
  {
    featureLevel: FEATURE_LEVELS.HARDENING,
    find: ({ state, environment }) => dueLowestKey(state, environment.lowestKeyCounter ?? 0),
  },
  {
    featureLevel: FEATURE_LEVELS.ENGINE_OF_8_9,
    find: ({ state, environment }) => dueListenerConfiguration(state, environment.globalListeners ?? []),
  },
  { featureLevel: FEATURE_LEVELS.HARDENING, find: ({ state }) => dueGroupNames(state) },
  { featureLevel: FEATURE_LEVELS.ENGINE_OF_8_10, find: ({ state }) => dueReadyRoleUpgrade(state) },
  {
    featureLevel: FEATURE_LEVELS.GREVY_1_1,
    find: ({ state, environment }) => {
      const policies = editedPolicies(state, environment.jobPolicies);
      if (policies.length === 0) return undefined;
      return policies.map((value) => ({ valueType: 'JOB_POLICY', intent: 'CONFIGURE', key: NO_KEY, value }));
    },
  },
];

export class TermCommands {
  #unsettled = TERM_COMMANDS;
  /**
   * Polls the cluster's feature level while a command waits for it, because an idle partition is not notified when the level
   * rises.
   */
  #levelChecks: Period | undefined;

  /**
   * Immediately writes the commands that every broker can already read, so that they come before any client's command in the log.
   */
  constructor(
    private readonly engine: Engine,
    private readonly outlet: CheckOutlet,
    at: Moment,
  ) {
    this.check(at);
    if (this.#waitsForLevel.some(({ find }) => find(engine) !== undefined))
      this.#levelChecks = new Period(FEATURE_LEVEL_CHECK_MS, at);
  }

  restMs(at: Moment): number {
    return this.#levelChecks?.restMs(at) ?? Infinity;
  }

  check(at: Moment): void {
    if (this.#unsettled.length === 0 && this.#levelChecks === undefined) return;
    const { engine, outlet } = this;
    const writableLevel = outlet.writableFeatureLevel();
    this.#unsettled = this.#unsettled.filter(({ featureLevel, find }) => {
      if (featureLevel > writableLevel) return true;
      const command = find(engine);
      if (command !== undefined) outlet.write([command].flat());
      // If no command is needed yet, check again later, until the partition has reached the command's feature level. Below that
      // level, the partition can still create state in the old form, and such state would make the command necessary.
      return command === undefined && featureLevel > engine.state.featureLevel.current;
    });
    if (this.#levelChecks?.isOver(at) === true && this.#waitsForLevel.length === 0)
      this.#levelChecks = undefined;
  }

  get #waitsForLevel(): readonly TermCommand[] {
    return this.#unsettled.filter(({ featureLevel }) => featureLevel > this.outlet.writableFeatureLevel());
  }
}
