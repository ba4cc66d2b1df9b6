/**
 * Decides the rules of an installation from the stored ones and from what the brokers' settings state (ADR 340). It is pure.
 *
 * Invariant: a rule protects less than before only if all brokers state its new value.
 */
import { AUTHENTICATION, MASKS, ROLES_CLAIM } from '../values/scope.js';
import {
  isOfProcess,
  isSame,
  isSwitchedOn,
  RETENTION,
  RULE_ENTRIES,
  type RuleEntry,
  ruleEntryOf,
  type Rules,
  type RuleValue,
  stricterOf,
} from './rule-values.js';
import { type Statement, statedValue } from './statement.js';

/** The brokers that decide a rule. */
interface Vote {
  readonly statements: readonly Statement[];
  /** Whether no broker with a say is missing. */
  readonly isComplete: boolean;
  /** Whether the rule is new, so that it takes a stated value even if not all brokers state one. */
  readonly isFirst: boolean;
}

const TENANT_CHECKS = /\.multiTenancy\.(checksEnabled|enabled)$/;

/**
 * Returns the rules that apply.
 * @param stored undefined if the installation has stored no rules yet
 * @param statements by ascending node ID
 * @param isComplete whether every broker of the cluster is among the statements
 */
export function decideRules(
  stored: Rules | undefined,
  statements: readonly Statement[],
  isComplete: boolean,
): Rules {
  const before = stored ?? {};
  const rules: Record<string, RuleValue> = {};
  const general: Vote = { statements: explicitFirst(statements), isComplete, isFirst: stored === undefined };
  // A protection comes before its parts, and the general retention before that of a process.
  const names = new Set([
    ...[AUTHENTICATION, MASKS, ROLES_CLAIM, ...RULE_ENTRIES.map(({ name }) => name)],
    ...Object.keys(before),
    ...statements.flatMap(({ values }) => Object.keys(values)),
  ]);
  for (const entry of [...names].flatMap((name) => ruleEntryOf(name) ?? [])) {
    const value = decideRule(entry, voteOfFounders(entry, general, before, rules) ?? general, before, rules);
    if (value !== undefined) rules[entry.name] = value;
  }
  // A rule that only a newer version knows stays as it is.
  const unknown = Object.entries(before).filter(([name]) => ruleEntryOf(name) === undefined);
  return { ...rules, ...Object.fromEntries(unknown) };
}

/**
 * Returns the rules for the callers of a standalone gateway. Its settings may add protection, and fill in what the installation
 * leaves open. With the method `none`, it lets everybody in on purpose.
 */
export function rulesOfGateway(stored: Rules, statement: Statement): Rules {
  const isOpen = statement.values[AUTHENTICATION] === 'none';
  const isAboutCallers = (name: string) =>
    name === AUTHENTICATION || TENANT_CHECKS.test(name) || ruleEntryOf(name)?.rule.partOf === AUTHENTICATION;
  const binding = Object.fromEntries(
    Object.entries(stored).filter(([name]) => !(isOpen && isAboutCallers(name))),
  );
  const own = Object.entries(statement.values).flatMap(([name, value]) => {
    const protection = ruleEntryOf(name)?.rule.partOf;
    const isBound =
      name in binding || (protection !== undefined && isSwitchedOn(protection, binding[protection]));
    return value === null || isBound ? [] : [[name, value] as const];
  });
  return { ...decideRules(binding, [statement], false), ...Object.fromEntries(own) };
}

/** A method that one broker names wins over the passwords that the settings of another only imply. */
function explicitFirst(statements: readonly Statement[]): readonly Statement[] {
  return statements.toSorted(
    (one, other) => Number(AUTHENTICATION in other.values) - Number(AUTHENTICATION in one.values),
  );
}

/**
 * The brokers that switch a protection on also decide its parts. Otherwise the authentication would apply at once, and its issuer
 * only after the last broker has restarted.
 */
function voteOfFounders(
  { rule: { partOf } }: RuleEntry,
  general: Vote,
  before: Rules,
  rules: Rules,
): Vote | undefined {
  if (partOf === undefined || isSwitchedOn(partOf, before[partOf]) || !isSwitchedOn(partOf, rules[partOf]))
    return undefined;
  const statements = general.statements.filter((statement) => {
    const stated = statedValue(statement, partOf, before);
    return partOf === MASKS ? isSwitchedOn(partOf, stated) : stated === rules[partOf];
  });
  return { statements, isComplete: true, isFirst: true };
}

function decideRule(entry: RuleEntry, vote: Vote, before: Rules, rules: Rules): RuleValue | undefined {
  const { name, rule } = entry;
  const current = before[name];
  const stated = vote.statements
    .map((statement) => statedValue(statement, name, before))
    .filter((value) => value !== undefined)
    .map((value) => value ?? undefined);
  const [first] = stated;
  if (stated.length === 0) return rule.lapses === true && vote.isComplete ? undefined : current;

  const isUnanimous =
    vote.isComplete &&
    stated.length === vote.statements.length &&
    stated.every((value) => isSame(entry, value, first));
  if (rule.stricter === 'neither') {
    if (isUnanimous) return first;
    return vote.isFirst ? (current ?? stated.find((value) => value !== undefined)) : current;
  }
  if (isUnanimous && !vote.statements.some(({ followsRestore }) => followsRestore)) return first;
  // A process without an entry of its own has the general retention.
  const fallback = isOfProcess(name) ? rules[RETENTION] : undefined;
  const base = current ?? fallback;
  const strictest = stated.reduce((most, value) => stricterOf(entry, most, value ?? fallback), base);
  return strictest === base ? current : strictest;
}
