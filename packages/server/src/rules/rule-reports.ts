/** Tells operators, in the log and in the list of problems, where a node's settings and the rules differ (ADR 340). */
import {
  describeRules,
  differingRules,
  isLoosened,
  overruled,
  overruledOnGateway,
  type Rules,
  unmentioned,
} from '@grevy/configuration';
import type { Logger } from '@grevy/gateway';
import type { Runtime } from '@grevy/protocol';
import type { ServerProblem } from '@grevy/rest';
import { MAX_RULE_DISAGREEMENT_MS } from '../limits.js';
import type { EffectiveRules } from './effective-rules.js';
import { formatBrokers, type Statements } from './stored-rules.js';

export class RuleReports {
  #rules: Rules | undefined;
  #hasFollowed = false;
  /** The current findings by their subjects, each with the monotonic time from which it counts as a problem. */
  #findings = new Map<string, { readonly message: string; readonly dueMs: number }>();

  /** @param nodeId undefined for a standalone gateway */
  constructor(
    private readonly effective: EffectiveRules,
    private readonly nodeId: number | undefined,
    private readonly runtime: Pick<Runtime, 'monotonicMs'>,
    private readonly logger: Pick<Logger, 'info' | 'warn'>,
  ) {}

  problems(): readonly ServerProblem[] {
    const node = this.nodeId === undefined ? 'This gateway' : `Broker ${this.nodeId}`;
    return [...this.#findings]
      .filter(([, { dueMs }]) => dueMs <= this.runtime.monotonicMs())
      .map(([subject, { message }]) => ({
        reason: 'SETTINGS_DIFFER',
        subject: `${node.toLowerCase()}: ${subject}`,
        message: `${node}: ${message}`,
      }));
  }

  /** Notes the rules from before a broker's start, so that the changes at that start are logged too. */
  startsFrom(rules: Rules | undefined): void {
    this.#rules ??= rules;
  }

  /** Notes the first rules of a single server. Its former settings are unknown, so there is nothing to compare them with. */
  founded(rules: Rules): void {
    const stated = Object.keys(rules).map((name) => `${name} is ${formatRule(name, rules)}`);
    this.logger.info({}, `The installation has stored its first rules: ${stated.join(', ')}.`);
  }

  /** Notes the rules that the node follows, and what the brokers have said about them. */
  followed(rules: Rules, statements: Statements, brokerIds: readonly number[]): void {
    const { statement, lack } = this.effective;
    this.#logChanges(this.#rules ?? rules, rules);
    if (!this.#hasFollowed) this.#logUnmentioned(rules);
    this.#rules = rules;
    this.#hasFollowed = true;
    const names = (this.nodeId === undefined ? overruledOnGateway : overruled)(statement, rules);
    const disagreements = names.map((name) => {
      const wanted = JSON.stringify(statement.values[name]);
      const others = brokerIds.filter((id) => JSON.stringify(statements.get(id)?.values[name]) !== wanted);
      const message = `The settings state another value for ${name} than the installation has. ${this.#advice(others)}`;
      return [name, message, MAX_RULE_DISAGREEMENT_MS] as const;
    });
    this.#find([...disagreements, ...(lack === undefined ? [] : [['missing', lack, 0] as const])]);
  }

  /** Notes that the node does not follow the rules, for example because they contradict each other. */
  failed(message: string): void {
    this.#find([['rules', message, 0]]);
  }

  #advice(others: readonly number[]): string {
    if (this.nodeId === undefined)
      return 'A gateway can only add protection, so change it on the brokers or remove it here.';
    return others.length === 0
      ? 'The first start after a restore loosens no rule, so it changes when all brokers have been restarted.'
      : `It changes when all brokers run with the new value. That is missing on ${formatBrokers(others)}.`;
  }

  #logChanges(before: Rules, rules: Rules): void {
    for (const name of differingRules(before, rules)) {
      const change = `The rule ${name} has changed from ${formatRule(name, before)} to ${formatRule(name, rules)}`;
      if (isLoosened(name, before, rules)) this.logger.warn({}, `${change}, which is less strict.`);
      else this.logger.info({}, `${change}.`);
    }
  }

  #logUnmentioned(rules: Rules): void {
    const names = unmentioned(this.effective.statement, rules);
    if (names.length === 0) return;
    // A gateway is meant to take its rules from the brokers.
    this.logger[this.nodeId === undefined ? 'info' : 'warn'](
      {},
      `These rules of the installation apply, although this node's settings do not mention them: ${names.join(', ')}. "grevy config --running" shows their values.`,
    );
  }

  #find(found: readonly (readonly [subject: string, message: string, graceMs: number])[]): void {
    const known = this.#findings;
    this.#findings = new Map();
    for (const [subject, message, graceMs] of found) {
      if (!known.has(subject)) this.logger.warn({}, message);
      this.#findings.set(subject, {
        message,
        dueMs: known.get(subject)?.dueMs ?? this.runtime.monotonicMs() + graceMs,
      });
    }
  }
}

/** Formats the value of a rule as `grevy config --running` shows it, and so without secrets. */
function formatRule(name: string, rules: Rules): string {
  const parts = describeRules(rules)
    .filter(({ rule }) => rule === name)
    .map(({ path, value }) => (path === name ? value : `${path.slice(name.length + 1)}=${value}`));
  return parts.length === 0 ? 'its default' : JSON.stringify(parts.join(', '));
}
