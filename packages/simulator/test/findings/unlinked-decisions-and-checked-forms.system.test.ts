/** Findings of the explorer. */
import { expect, test } from 'vitest';
import { runScenario } from '../../src/explorer/exploration.js';

test('an unchanged file has no finding for a decision to which nothing links', async () => {
  const run = runScenario({
    seed: 16782832,
    installation: { brokers: 1, partitions: 1, hasAuthorizations: false, hasTenants: false },
    steps: [
      {
        id: 34,
        kind: 'deploy',
        caller: 'administrator',
        api: 'grpc',
        tenantId: '<default>',
        files: [
          {
            name: 'claim.bpmn',
            text: `process claim
  startEvent1: startEvent
  flow1: startEvent1 -> serviceTask2
  serviceTask2: serviceTask type=work
  flow5: serviceTask2 -> businessRuleTask2
  businessRuleTask1: businessRuleTask decision=rate result=x
  businessRuleTask2: businessRuleTask decision=rate result=x binding=versionTag versionTag='="v2"'
  flow6: businessRuleTask2 -> businessRuleTask1
`,
          },
          {
            name: 'rate.dmn',
            text: `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
    id="rates" name="Rates" namespace="http://grevy.test">
  <decision id="base" name="Base"><literalExpression id="text"><text>assert(x, x != 3)</text></literalExpression></decision>
  <decision id="rate" name="Rate">
    <extensionElements><zeebe:versionTag value="v2" /></extensionElements>
    <informationRequirement id="requirement"><requiredDecision href="#base" /></informationRequirement>
    <decisionTable id="table" hitPolicy="FIRST">
      <input id="input"><inputExpression id="expression"><text>base</text></inputExpression></input>
      <output id="output" name="x" />
      <rule id="low"><inputEntry id="a"><text>0</text></inputEntry><outputEntry id="b"><text>1</text></outputEntry></rule>
      <rule id="high"><inputEntry id="c"><text>-</text></inputEntry><outputEntry id="d"><text>2</text></outputEntry></rule>
    </decisionTable>
  </decision>
</definitions>`,
          },
        ],
      },
      {
        id: 37,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'rest',
          operation: 'POST /process-instances',
          body: { processDefinitionKey: '$34.processDefinition.0' },
        },
      },
    ],
  });

  await expect(run).resolves.toBeUndefined();
});

test('a requester may ask for the check of the form, which their completion gets anyway', async () => {
  const run = runScenario({
    seed: 16782840,
    installation: { brokers: 1, partitions: 1, hasAuthorizations: true, hasTenants: false },
    steps: [
      {
        id: 102,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'rest',
          operation: 'POST /users',
          body: { username: 'requester', password: 'requester' },
        },
      },
      {
        id: 103,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'rest',
          operation: 'POST /grevy/ready-roles',
          body: { role: 'requester', ownerType: 'USER', ownerId: 'requester' },
        },
      },
      {
        id: 105,
        kind: 'deploy',
        caller: 'administrator',
        api: 'rest',
        tenantId: '<default>',
        files: [
          {
            name: 'review.bpmn',
            text: `process review
  start: startEvent
  native: userTask native=true formId=details
  flow1: start -> native
`,
          },
          {
            name: 'details.form',
            text: '{"id":"details","type":"default","versionTag":"v2","components":[{"type":"checkbox","id":"paid","key":"paid","label":"Paid"}]}',
          },
        ],
      },
      {
        id: 113,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'grpc',
          operation: 'CreateProcessInstance',
          body: { processDefinitionKey: '$105.processDefinition.0' },
        },
      },
      {
        id: 124,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'rest',
          operation: 'POST /user-tasks/{userTaskKey}/assignment',
          path: { userTaskKey: '$113.userTask.0' },
          body: { assignee: 'requester' },
        },
      },
      {
        id: 125,
        kind: 'call',
        caller: 'requester',
        request: {
          api: 'rest',
          operation: 'POST /user-tasks/{userTaskKey}/completion',
          path: { userTaskKey: '$113.userTask.0' },
          body: { checkForm: true },
        },
      },
    ],
  });

  await expect(run).resolves.toBeUndefined();
});
