/** The rules as a node lists them, and what a statement would change in such a list (ADR 340). */
import { isTreeSetting } from '../settings/settings.js';
import { type Objection, objectionsTo } from './guard.js';
import { differingRules, RULE_ENTRIES, ruleEntryOf, type Rules, rulesWhere } from './rule-values.js';
import { ruleWarningsOf } from './rule-warnings.js';
import { describeRules, formatRule } from './ruled-configuration.js';
import { statedRules, type Statement } from './statement.js';

interface Line {
  readonly path: string;
  readonly value: string;
}

interface RuleChange {
  readonly name: string;
  readonly from: string;
  readonly to: string;
  readonly warning: string | undefined;
}

export interface RulesPreview {
  readonly changes: readonly RuleChange[];
  readonly objections: readonly Objection[];
}

const TREES = RULE_ENTRIES.filter(({ setting }) => isTreeSetting(setting)).map(({ name }) => name);

/** Lists the rules for operators. Those that are always stated are left out while they have their default. */
export function listedRules(rules: Rules): ReturnType<typeof describeRules> {
  const changed = new Set(differingRules(rules, {}));
  return describeRules(
    rulesWhere(rules, (name) => changed.has(name) || !ruleEntryOf(name)?.rule.isAlwaysStated),
  );
}

/** Returns what would happen if all brokers had this statement. Secrets within values are masked on both sides. */
export function previewRules(running: readonly Line[], statement: Statement): RulesPreview {
  const [before, after] = [rulesOfLines(running), rulesOfLines(listedRules(statedRules(statement)))];
  const warnings = ruleWarningsOf(before, after);
  return {
    changes: differingRules(before, after).map((name) => ({
      name,
      from: formatRule(name, before),
      to: formatRule(name, after),
      warning: warnings.get(name),
    })),
    objections: objectionsTo(statement, before),
  };
}

function rulesOfLines(lines: readonly Line[]): Rules {
  const values: Record<string, string> = {};
  const trees: Record<string, Record<string, string>> = {};
  for (const { path, value } of lines) {
    const tree = TREES.find((name) => path.startsWith(`${name}.`));
    if (tree === undefined) values[path] = value;
    else (trees[tree] ??= {})[path.slice(tree.length + 1)] = value;
  }
  return { ...values, ...trees };
}
