/** Tells operators, in the log and in the list of problems, where a node's settings and the rules differ (ADR 340). */
import {
  differingRules,
  disputedRules,
  formatRule,
  objectionsTo,
  type Rules,
  ruleWarningsOf,
  statedRules,
} from '@grevy/configuration';
import type { Logger } from '@grevy/gateway';
import type { Runtime } from '@grevy/protocol';
import type { ServerProblem } from '@grevy/rest';
import { MAX_REPORTED_RULES, MAX_RULE_DISAGREEMENT_MS } from '../limits.js';
import type { EffectiveRules } from './effective-rules.js';
import { formatBrokers, type Statements } from './stored-rules.js';

interface Finding {
  readonly subject: string;
  readonly message: string;
  /** How long the finding may last before it counts as a problem. */
  readonly graceMs: number;
}

export class RuleReports {
  #rules: Rules | undefined;
  /** The current findings by their subjects, each with the monotonic time since which it has lasted. */
  #findings = new Map<string, Finding & { readonly sinceMs: number }>();

  /** @param nodeId undefined for a standalone gateway */
  constructor(
    private readonly effective: EffectiveRules,
    private readonly nodeId: number | undefined,
    private readonly runtime: Pick<Runtime, 'monotonicMs'>,
    private readonly logger: Pick<Logger, 'info' | 'warn'>,
  ) {}

  problems(): readonly ServerProblem[] {
    const node = this.nodeId === undefined ? 'This gateway' : `Broker ${this.nodeId}`;
    return [...this.#findings.values()]
      .filter(({ sinceMs, graceMs }) => sinceMs + graceMs <= this.runtime.monotonicMs())
      .map(({ subject, message }) => ({
        reason: 'SETTINGS_DIFFER',
        subject: `${node.toLowerCase()}: ${subject}`,
        message: `${node}: ${message}`,
      }));
  }

  /** Notes the rules from before a broker's start, so that the changes at that start are logged too. */
  startsFrom(rules: Rules | undefined): void {
    if (this.nodeId !== undefined) this.#rules ??= rules;
  }

  founded(rules: Rules): void {
    const stated = differingRules({}, rules).map((name) => `${name} is ${formatRule(name, rules)}`);
    if (stated.length > 0)
      this.logger.info({}, `The installation has stored its first rules: ${stated.join(', ')}.`);
  }

  /** Notes that a new cluster has no rules yet, and logs about which its brokers differ. */
  awaitsFirstRules(reason: string, statements: Statements): void {
    const sets = [...statements.values()].map(statedRules);
    const names = [...new Set(sets.flatMap((set) => disputedRules(sets[0] ?? {}, set)))];
    const disputes = names
      .slice(0, MAX_REPORTED_RULES)
      .map((name) => `For ${name}, ${whoStates(name, statements)}.`);
    this.failed([reason, ...disputes].join(' '));
  }

  /** Notes the rules that the node follows, and what the brokers state. */
  followed(rules: Rules, statements: Statements): void {
    const { lack } = this.effective;
    this.#logChanges(this.#rules ?? rules, rules);
    this.#rules = rules;
    this.#find([
      ...(lack === undefined ? [] : [{ subject: 'missing', message: lack, graceMs: 0 }]),
      ...(this.nodeId === undefined ? this.#ofGateway(rules) : this.#ofBroker(rules, statements)),
    ]);
  }

  /** Notes that the node follows no rules. */
  failed(message: string): void {
    this.#find([{ subject: 'rules', message, graceMs: 0 }]);
  }

  #ofBroker(rules: Rules, statements: Statements): readonly Finding[] {
    const { statement } = this.effective;
    const own = statedRules(statement);
    const objections = objectionsTo(statement, rules);
    const objected = new Set(objections.map(({ name }) => name));
    const condition =
      objections.length > 0
        ? 'No rule changes until the missing lines are added.'
        : 'The rules change when a majority of the brokers runs, and all running ones have this release and state the same rules.';
    const disputes = disputedRules(rules, own)
      .filter((name) => !objected.has(name))
      .slice(0, MAX_REPORTED_RULES)
      .map((name) => ({
        subject: name,
        message: `${difference(name, rules, own)}${statements.size > 1 ? ` Of the members, ${whoStates(name, statements)}.` : ''} ${condition}`,
        graceMs: MAX_RULE_DISAGREEMENT_MS,
      }));
    return [
      ...objections.slice(0, MAX_REPORTED_RULES).map(({ name, advice }) => ({
        subject: name,
        message: `The stored rules stay in force. ${advice}`,
        graceMs: 0,
      })),
      ...disputes,
    ];
  }

  /** A gateway need not repeat the rules, and its masks are added to those of the installation. */
  #ofGateway(rules: Rules): readonly Finding[] {
    const { statement } = this.effective;
    const own = statedRules(statement);
    return disputedRules(rules, own)
      .filter((name) => name in statement.values && !(name in own && name.startsWith('grevy.rest.masked')))
      .slice(0, MAX_REPORTED_RULES)
      .map((name) => ({
        subject: name,
        message: `${difference(name, rules, own)} A gateway can only add protection, so change it on the brokers or remove it here.`,
        graceMs: MAX_RULE_DISAGREEMENT_MS,
      }));
  }

  #logChanges(before: Rules, rules: Rules): void {
    const warnings = ruleWarningsOf(before, rules);
    for (const name of differingRules(before, rules)) {
      const change = `The rule ${name} has changed from ${formatRule(name, before)} to ${formatRule(name, rules)}`;
      if (warnings.has(name)) this.logger.warn({}, `${change}, which ${warnings.get(name)}.`);
      else this.logger.info({}, `${change}.`);
    }
  }

  #find(found: readonly Finding[]): void {
    const known = this.#findings;
    this.#findings = new Map();
    for (const finding of found) {
      const { message, sinceMs = this.runtime.monotonicMs() } = known.get(finding.subject) ?? {};
      if (message !== finding.message) this.logger.warn({}, finding.message);
      this.#findings.set(finding.subject, { ...finding, sinceMs });
    }
  }
}

function difference(name: string, rules: Rules, own: Rules): string {
  return `For ${name}, ${formatRule(name, rules)} is in force, but this node states ${formatRule(name, own)}.`;
}

function whoStates(name: string, statements: Statements): string {
  const byValue = Map.groupBy(statements, ([, statement]) => formatRule(name, statedRules(statement)));
  return [...byValue]
    .map(
      ([value, group]) =>
        `${formatBrokers(group.map(([id]) => id))} ${group.length === 1 ? 'states' : 'state'} ${value}`,
    )
    .join(', and ');
}
