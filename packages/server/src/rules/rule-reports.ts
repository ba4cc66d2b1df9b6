/** Tells operators, in the log and in the list of problems, where a node's settings and the rules differ (ADR 340). */
import { differingRules, overruled, type Rules, unmentioned } from '@grevy/configuration';
import type { Logger } from '@grevy/gateway';
import type { Runtime } from '@grevy/protocol';
import type { ServerProblem } from '@grevy/rest';
import { MAX_RULE_DISAGREEMENT_MS } from '../limits.js';
import type { EffectiveRules } from './effective-rules.js';
import { formatBrokers, type Statements } from './stored-rules.js';

export class RuleReports {
  #rules: Rules | undefined;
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

  /** Notes the rules that the node follows, and what the brokers have said about them. */
  followed(rules: Rules, statements: Statements, brokerIds: readonly number[]): void {
    const { statement, lack } = this.effective;
    this.#logRules(rules);
    const disagreements = overruled(statement, rules).map((name) => {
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

  #logRules(rules: Rules): void {
    const before = this.#rules;
    this.#rules = rules;
    const names =
      before === undefined ? unmentioned(this.effective.statement, rules) : differingRules(before, rules);
    if (names.length === 0) return;
    if (before !== undefined)
      return this.logger.info({}, `The rules of the installation have changed: ${names.join(', ')}`);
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
