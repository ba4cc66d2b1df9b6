/** Converts between the rules and the record that stores them (ADR 340). */
import { differingRules, overruled, type Rules, type RuleValue, type Statement } from '@grevy/configuration';
import type { RulesValue } from '@grevy/protocol';

/** The statements of brokers by their node IDs, in ascending order. */
export type Statements = ReadonlyMap<number, Statement>;

/** Returns undefined if no rules have been stored. */
export function rulesOf({ version, rules }: RulesValue): Rules | undefined {
  if (version === 0) return undefined;
  // The cast is safe, because `nextVersion` has written these values.
  return Object.fromEntries(rules.map(({ name, value }) => [name, JSON.parse(value) as RuleValue]));
}

export function nextVersion(
  stored: RulesValue,
  rules: Rules,
  statements: Statements,
  ids: Pick<RulesValue, 'id' | 'restoreId'>,
): RulesValue {
  const changed = differingRules(rulesOf(stored) ?? {}, rules);
  const statedBy = (name: string): string =>
    (changed.includes(name) ? undefined : stored.rules.find((each) => each.name === name)?.statedBy) ??
    formatBrokers(sourcesOf(name, rules, statements));
  return {
    ...ids,
    version: stored.version + 1,
    changed,
    rules: Object.entries(rules).map(([name, value]) => ({
      name,
      value: JSON.stringify(value),
      statedBy: statedBy(name),
    })),
  };
}

export function formatBrokers(nodeIds: readonly number[]): string {
  return nodeIds.length === 0 ? '' : `${nodeIds.length === 1 ? 'broker' : 'brokers'} ${nodeIds.join(', ')}`;
}

/** Returns the brokers that state a rule's value. A list that was merged comes from all brokers that state a part of it. */
function sourcesOf(name: string, rules: Rules, statements: Statements): readonly number[] {
  const stating = [...statements].filter(([, { values }]) => name in values);
  const exact = stating.filter(([, statement]) => !overruled(statement, rules).includes(name));
  return (exact.length > 0 ? exact : stating).map(([nodeId]) => nodeId);
}
