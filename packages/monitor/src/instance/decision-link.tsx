/** A link from a business rule task to the decision evaluation that it caused. */
import type { DecisionInstance, SearchPage } from '@grevy/api';
import { toDecision } from '../address.js';
import { post } from '../server/request.js';
import { never, useQuery } from '../server/use-query.js';
import type { InstanceFacts } from './instance-facts.js';

interface DecisionLinkProps {
  readonly facts: InstanceFacts;
  readonly elementId: string;
}

export function DecisionLink({ facts, elementId }: DecisionLinkProps) {
  const last = facts.history.rows.findLast(({ entry }) => entry.elementId === elementId)?.entry;
  const isDecided = last?.type === 'BUSINESS_RULE_TASK' && last.endDate !== null;
  const { value: decision } = useQuery(
    isDecided ? last.elementInstanceKey : undefined,
    (signal) => decisionOf(last?.elementInstanceKey ?? '', signal),
    never,
  );
  if (decision === undefined) return null;
  return (
    <a class="link" href={toDecision(decision.decisionEvaluationInstanceKey)}>
      Show the decision
    </a>
  );
}

/** Returns the evaluation of the decision that the task called, rather than that of a required decision. */
async function decisionOf(
  elementInstanceKey: string,
  signal: AbortSignal,
): Promise<DecisionInstance | undefined> {
  const request = { filter: { elementInstanceKey } };
  const { items } = await post<SearchPage<DecisionInstance>>('/decision-instances/search', request, signal);
  return items.find((each) => each.decisionDefinitionKey === each.rootDecisionDefinitionKey);
}
