/** Assigns the runtime rules, which check expressions, to elements (spec 10 §7.5). */
import { textOf } from '../../document/bpmn-document.js';
import type { DeploymentEvaluation } from '../../expression/evaluation-failure.js';
import type { ExpressionCompiler } from '../../expression/expression-compiler.js';
import { businessIdViolation } from '../../model/business-id.js';
import type { RuleTable } from '../rule.js';
import { adHocExpressionsRule } from './ad-hoc-expressions.js';
import { attributeRule, checkStaticDate, checkStaticList, textRule } from './expression-rules.js';
import { inputRule, outputRule } from './mapping-rules.js';
import { publishMessageRule } from './publish-message.js';
import { startEventNameRule } from './start-event-names.js';
import { taskHeadersRule } from './task-headers.js';
import { timerRule } from './timers.js';

const MANDATORY = { mandatory: true };
const MANDATORY_FEEL = { mandatory: true, feel: true };
const OPTIONAL = {};

export function runtimeRules(compiler: ExpressionCompiler, deployment: DeploymentEvaluation): RuleTable {
  const list = { checkStatic: checkStaticList };
  const date = { checkStatic: checkStaticDate };
  const conditionRule = textRule(compiler, MANDATORY_FEEL);
  return {
    bpmn: [
      [['message', 'signal'], attributeRule(compiler, { name: OPTIONAL })],
      [['conditionExpression'], conditionRule],
      // An empty condition is skipped here, because a design-time rule reports it.
      [
        ['condition'],
        (element, document) => (textOf(element) === '' ? [] : conditionRule(element, document)),
      ],
      [['completionCondition', 'timeDate', 'timeDuration', 'timeCycle'], textRule(compiler, OPTIONAL)],
      [['adHocSubProcess'], adHocExpressionsRule(compiler)],
      [['startEvent'], startEventNameRule(compiler, deployment)],
      [['startEvent', 'intermediateCatchEvent', 'boundaryEvent'], timerRule(compiler, deployment)],
    ],
    zeebe: [
      [['input'], inputRule(compiler)],
      [['output'], outputRule(compiler)],
      [['subscription'], attributeRule(compiler, { correlationKey: MANDATORY_FEEL })],
      [
        ['loopCharacteristics'],
        attributeRule(compiler, { inputCollection: MANDATORY_FEEL, outputElement: { feel: true } }),
      ],
      [['taskDefinition'], attributeRule(compiler, { type: MANDATORY, retries: OPTIONAL })],
      [['executionListener', 'taskListener'], attributeRule(compiler, { type: OPTIONAL, retries: OPTIONAL })],
      [['publishMessage'], publishMessageRule(compiler)],
      [['taskHeaders'], taskHeadersRule],
      [
        ['calledElement'],
        attributeRule(compiler, { processId: MANDATORY, businessId: { checkStatic: businessIdViolation } }),
      ],
      [['calledDecision'], attributeRule(compiler, { decisionId: MANDATORY, versionTag: OPTIONAL })],
      [['script'], attributeRule(compiler, { expression: MANDATORY_FEEL })],
      [
        ['assignmentDefinition'],
        attributeRule(compiler, { assignee: OPTIONAL, candidateGroups: list, candidateUsers: list }),
      ],
      [['priorityDefinition', 'jobPriorityDefinition'], attributeRule(compiler, { priority: OPTIONAL })],
      [['formDefinition'], attributeRule(compiler, { externalReference: OPTIONAL })],
      [['taskSchedule'], attributeRule(compiler, { dueDate: date, followUpDate: date })],
    ],
  };
}
