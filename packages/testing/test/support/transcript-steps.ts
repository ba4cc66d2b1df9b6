// The steps of golden transcripts as calls of a client and of the test engine. What they mean stands in
// test-support/transcripts/transcript.ts.
import {
  DEFAULT_TENANT_ID,
  keyFromText,
  keyToText,
  NO_KEY,
  subscriptionPartition,
  type AnyRecord,
  type Key,
} from '@grevy/protocol';
import { instructionOf } from '@grevy/test-support/transcripts/ad-hoc-steps';
import type { CommandTarget } from '@grevy/test-support/engine/engine-driver';
import { broadcast, send } from '@grevy/test-support/transcripts/event-steps';
import { activate, create, createWithResult, startAt } from '@grevy/test-support/transcripts/instance-steps';
import { keyNamed } from '@grevy/test-support/transcripts/key-names';
import { evaluate } from '@grevy/test-support/transcripts/resource-steps';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { instructionsOf } from '@grevy/test-support/transcripts/modify-step';
import { partitionCountOf, type Transcript } from '@grevy/test-support/transcripts/transcript';
import type { TestEngine } from '../../src/index.js';

/** What a step does, and whether it is the call of a client, whose own command the gateway has completed. */
export async function play(engine: TestEngine, transcript: Transcript, command: string): Promise<void> {
  const [addressed = '', ...words] = command.split(' ');
  const [verb = '', partitionId] = addressed.split('@');
  if (await control(engine, verb, words)) return;
  const call = isWritten(transcript, command)
    ? write(engine, verb, words, Number(partitionId ?? 1))
    : callOf(engine, transcript, verb, words);
  // A refusal stands in the records. While the engine is paused there is no answer.
  const answered = call.catch((error: unknown) => {
    if (!(error instanceof Error) || !/^(GatewayError|CommandRefused)$/.test(error.name)) throw error;
  });
  if (!paused.has(engine)) await answered;
  await engine.idle();
}

/**
 * Commands that no client sends, and those for which a gateway chooses the partition itself, or refuses or completes what
 * the transcript is about.
 */
export function isWritten({ steps }: Transcript, command: string): boolean {
  const ofAnyPartition = /^(create|create-with-result|start-at|signal|evaluate|activate)(@\d+)?( |$)/.test(
    command,
  );
  const hasPartitions = steps[0]?.command.startsWith('partitions') === true;
  const mayBeTooLarge =
    command.startsWith('activate') && steps.some((step) => step.command.startsWith('limit'));
  const isRefusedBefore = /^activate .*(max|timeout)=(0|-1)|^activate -|^evaluate( k\d+)?$/.test(command);
  return /^send\b/.test(command) || isRefusedBefore || mayBeTooLarge || (ofAnyPartition && hasPartitions);
}

const paused = new WeakSet<TestEngine>();

/** Steps that are no commands: time, pauses and the network. */
async function control(engine: TestEngine, verb: string, [first = '']: readonly string[]): Promise<boolean> {
  const { network } = engine;
  switch (verb) {
    case 'limit':
    case 'partitions':
      break;
    case 'advance':
      await engine.advance(Number(first.replace(/ms$/, '')));
      break;
    case 'pause':
      engine.pause();
      paused.add(engine);
      break;
    case 'resume':
      paused.delete(engine);
      await engine.resume();
      break;
    case 'hold':
      network.hold();
      break;
    case 'deliver-once':
      await network.deliver();
      break;
    case 'release':
      await network.release();
      break;
    default:
      return false;
  }
  return true;
}

/** The step as the engine's own tests play it, with what a test engine has for commands of any kind. */
export function write(
  engine: TestEngine,
  verb: string,
  words: readonly string[],
  partitionId: number,
): Promise<unknown> {
  let written: Promise<void> = Promise.resolve();
  const target: CommandTarget = {
    send: (valueType, intent, key, value, authorizedTenants = [DEFAULT_TENANT_ID]) => {
      written = engine.write({ valueType, intent, key, value, partitionId, authorizedTenants });
      return undefined;
    },
  };
  const step = WRITTEN_STEPS[verb];
  if (step === undefined) throw new Error(`Unknown step: ${verb}`);
  step(target, words);
  return written;
}

const WRITTEN_STEPS: Readonly<Record<string, (target: CommandTarget, words: readonly string[]) => unknown>> =
  {
    send,
    create,
    'create-with-result': createWithResult,
    'start-at': startAt,
    signal: broadcast,
    evaluate,
    activate,
  };

function callOf(
  engine: TestEngine,
  transcript: Transcript,
  verb: string,
  allWords: readonly string[],
): Promise<unknown> {
  const { blocks } = transcript;
  const { tenantId, client, words } = callerOf(engine, allWords);
  const ofTenant = tenantId === DEFAULT_TENANT_ID ? {} : { tenantId };
  const [first = '', ...others] = words;
  const variables = words.find((word) => word.startsWith('{')) === undefined ? '{}' : jsonFrom(words);
  const options = new Map(
    words.filter((word) => /^[a-zA-Z]+=/.test(word)).map((word) => word.split('=') as [string, string]),
  );
  const jobKey = () =>
    newest(engine, first, ({ valueType, value }) => valueType === 'JOB' && value.elementId === first);
  const elementKey = (name: string) =>
    newest(
      engine,
      name,
      ({ valueType, value }) =>
        valueType === 'PROCESS_INSTANCE' &&
        (name === '' ? value.bpmnElementType === 'PROCESS' : value.elementId === name),
    );
  switch (verb) {
    case 'deploy': {
      const names = words.length === 0 ? ['model.bpmn'] : words.filter((word) => word !== '(nothing)');
      const resources = names.map((word) => {
        const [name = '', blockName = name] = word.split('=');
        const block =
          blocks.find((each) => each.name === blockName) ?? blocks.find((each) => each.name === '');
        const text = block?.kind === 'model' ? modelToXml(block.text) : (block?.text ?? '');
        return { name, content: Buffer.from(text) };
      });
      return client.deployResource({ resources, ...ofTenant });
    }
    case 'create':
      return client.createProcessInstance({ bpmnProcessId: first, variables });
    case 'start-at': {
      const startInstructions = others
        .filter((word) => !/^(\{|until:)/.test(word))
        .map((elementId) => ({ elementId }));
      const runtimeInstructions = others
        .filter((word) => word.startsWith('until:'))
        .map((word) => ({ terminate: { afterElementId: word.slice('until:'.length) } }));
      return client.createProcessInstance({
        bpmnProcessId: first,
        startInstructions,
        runtimeInstructions,
        variables,
      });
    }
    case 'publish':
      return client.publishMessage({
        name: first,
        correlationKey: words[1] === undefined || words[1] === '-' ? '' : words[1],
        timeToLive: options.get('ttl') ?? 0,
        messageId: options.get('id') ?? '',
        businessId: options.get('businessId') ?? '',
        ...ofTenant,
        variables,
      });
    case 'correlate': {
      const correlationKey = words[1] ?? '';
      return engine.write({
        valueType: 'MESSAGE_CORRELATION',
        intent: 'CORRELATE',
        value: { name: first, correlationKey, variables },
        partitionId: subscriptionPartition(correlationKey, partitionCountOf(transcript)),
      });
    }
    case 'signal':
      return client.broadcastSignal({ signalName: first, variables });
    case 'activate':
      return allOf(
        client.activateJobs({
          type: first === '-' ? '' : first,
          worker: options.get('worker') ?? 'worker',
          timeout: options.get('timeout') ?? 300_000,
          maxJobsToActivate: Number(options.get('max') ?? 10),
          fetchVariable: options.get('fetch')?.split(',') ?? [],
          requestTimeout: -1,
          ...(options.has('tenants') ? { tenantIds: options.get('tenants')?.split(',') ?? [] } : {}),
        }),
      );
    case 'complete':
      return client.completeJob({ jobKey: jobKey(), variables });
    case 'decide': {
      const { activateElements, completionConditionFulfilled, cancelRemainingInstances } =
        instructionOf(others);
      const result = {
        type: 'adHocSubProcess',
        activateElements,
        isCompletionConditionFulfilled: completionConditionFulfilled,
        isCancelRemainingInstances: cancelRemainingInstances,
      };
      return client.completeJob({ jobKey: jobKey(), variables, result });
    }
    case 'activate-in': {
      const key = keyFromText(elementKey(first));
      const value = { adHocSubProcessInstanceKey: key, ...instructionOf(others) };
      return engine.write({ valueType: 'AD_HOC_SUB_PROCESS_INSTRUCTION', intent: 'ACTIVATE', key, value });
    }
    case 'fail':
      return client.failJob({
        jobKey: jobKey(),
        retries: Number(options.get('retries') ?? 0),
        retryBackOff: options.get('backoff') ?? 0,
        errorMessage: options.get('message') ?? '',
        variables,
      });
    case 'throw':
      return client.throwError({
        jobKey: jobKey(),
        errorCode: words[1] ?? '',
        errorMessage: words[2] ?? '',
        variables,
      });
    case 'retries':
      return client.updateJobRetries({ jobKey: jobKey(), retries: Number(words[1]) });
    case 'timeout':
      return client.updateJobTimeout({ jobKey: jobKey(), timeout: words[1] ?? '' });
    case 'set':
      return client.setVariables({
        elementInstanceKey: elementKey(first),
        local: words[1] === 'local',
        variables,
      });
    case 'resolve':
      return client.resolveIncident({
        incidentKey: newest(engine, '', ({ valueType }) => valueType === 'INCIDENT'),
      });
    case 'cancel':
      return client.cancelProcessInstance({ processInstanceKey: elementKey(words.join(' ')) });
    case 'force-cancel':
      return client.cancelProcessInstance({
        processInstanceKey: elementKey(words.join(' ')),
        skipListeners: true,
      });
    case 'suspend-instance':
    case 'resume-instance': {
      const request = {
        processInstanceKey: elementKey(first),
        includeCalledInstances: words[1] === 'called',
      };
      return verb === 'suspend-instance'
        ? client.suspendProcessInstance(request)
        : client.resumeProcessInstance(request);
    }
    case 'delete': {
      const key = resourceKey(engine, words.at(-1) ?? '');
      if (!options.has('drain')) return client.deleteResource({ resourceKey: key });
      const value = { resourceKey: keyFromText(key), mayDrain: true, deletesHistory: options.has('history') };
      return engine.write({
        valueType: 'RESOURCE_DELETION',
        intent: 'DELETE',
        key: value.resourceKey,
        value,
      });
    }
    case 'evaluate': {
      const decision =
        keyNamed(first) === undefined ? { decisionId: first } : { decisionKey: text(keyNamed(first)) };
      return client.evaluateDecision({ ...decision, ...ofTenant, variables });
    }
    case 'modify':
      return client.modifyProcessInstance({
        processInstanceKey: elementKey(first),
        ...instructions(others, elementKey),
      });
    case 'migrate':
      return client.migrateProcessInstance({
        processInstanceKey: elementKey(first),
        migrationPlan: {
          targetProcessDefinitionKey: resourceKey(engine, words[1] ?? ''),
          mappingInstructions: [...words.slice(2)]
            .filter((word) => word.includes('='))
            .map((word) => {
              const [sourceElementId = '', targetElementId = ''] = word.split('=');
              return { sourceElementId, targetElementId };
            }),
        },
      });
    case 'stream':
      void allOf(
        client.streamActivatedJobs({
          type: first,
          worker: options.get('worker') ?? 'worker',
          timeout: options.get('timeout') ?? 300_000,
        }),
      ).catch(() => undefined);
      return Promise.resolve();
    case 'create-with-result':
      // Its answer comes when the instance has ended: nobody waits for it here.
      void client.createProcessInstanceWithResult({ bpmnProcessId: first, variables }).catch(() => undefined);
      return Promise.resolve();
    default:
      throw new Error(`Unknown step: ${verb}`);
  }
}

/** `tenant=t` and `tenants:t,u` say for whom the call is; without them, for the default tenant. */
function callerOf(engine: TestEngine, words: readonly string[]) {
  const option = words.find((word) => /^tenant=|^tenants:/.test(word)) ?? `tenant=${DEFAULT_TENANT_ID}`;
  const tenantIds = option.slice(option.search(/[=:]/) + 1).split(',');
  const [tenantId = DEFAULT_TENANT_ID] = tenantIds;
  const isOfOne = tenantIds.length === 1 && !words.some((word) => word.startsWith('tenants='));
  const client = isOfOne ? engine.tenant(tenantId).client : engine.client;
  return { tenantId, client, words: words.filter((word) => word !== option) };
}

/** The instructions of the engine's own step, in the form of the gRPC request. Keys stay text on their way through it. */
function instructions(words: readonly string[], elementKey: (name: string) => string) {
  const given = instructionsOf(words, elementKey);
  const keyText = (key: string | Key) => (key === NO_KEY ? '0' : key);
  const activation = ({ ancestorScopeKey, variableInstructions }) => ({
    ancestorElementInstanceKey: keyText(ancestorScopeKey),
    variableInstructions: variableInstructions.map(({ elementId, variables }) => ({
      scopeId: elementId,
      variables,
    })),
  });
  return {
    activateInstructions: given.activateInstructions.map((each) => ({
      elementId: each.elementId,
      ...activation(each),
    })),
    terminateInstructions: given.terminateInstructions.map(({ elementInstanceKey, elementId }) => ({
      elementInstanceKey: keyText(elementInstanceKey),
      elementId,
    })),
    moveInstructions: given.moveInstructions.map((move) => ({
      sourceElementId: move.sourceElementId,
      sourceElementInstanceKey: keyText(move.sourceElementInstanceKey),
      targetElementId: move.targetElementId,
      inferAncestorScopeFromSourceHierarchy: move.inferAncestorScopeFromSourceHierarchy,
      useSourceParentKeyAsAncestorScopeKey: move.useSourceParentKeyAsAncestorScopeKey,
      ...activation(move),
    })),
  };
}

async function allOf(answers: AsyncIterable<unknown>): Promise<void> {
  for await (const answer of answers) void answer;
}

function jsonFrom(words: readonly string[]): string {
  return words.slice(words.findIndex((word) => word.startsWith('{'))).join(' ');
}

function resourceKey(engine: TestEngine, id: string): string {
  return newest(
    engine,
    id,
    (record) =>
      record.intent === 'CREATED' &&
      ((record.valueType === 'PROCESS' && record.value.bpmnProcessId === id) ||
        (record.valueType === 'DECISION_REQUIREMENTS' && record.value.decisionRequirementsId === id) ||
        (record.valueType === 'RESOURCE' && record.value.resourceId === id) ||
        (record.valueType === 'FORM' && record.value.formId === id)),
  );
}

/** Of the newest event of this kind; `k5` names a key. */
function newest(engine: TestEngine, name: string, matches: (record: AnyRecord) => boolean): string {
  const record = engine.records.findLast((each) => each.recordType === 'EVENT' && matches(each));
  return text(keyNamed(name) ?? record?.key);
}

function text(key: Key = NO_KEY): string {
  return keyToText(key);
}
