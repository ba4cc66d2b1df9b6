/** `grevy dmn`: lists the decisions of a file, evaluates one, or answers requests line by line (`--jsonl`). */
import {
  encodeDmnFact,
  evaluateDecision,
  parseDmnFactRequest,
  readDmn,
  type DmnDecision,
  type DmnModel,
  type EvaluatedDecision,
} from '@grevy/dmn';
import { FeelContext, fromJson, type FeelRuntime } from '@grevy/feel';
import { messageOf } from '@grevy/protocol/message-of';
import { inPlainWords } from '@grevy/api/plain-words';
import { readFile } from 'node:fs/promises';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';
import { jsonObjectArgument } from '../../terminal/json-argument.js';
import { answerLines } from '../../terminal/json-lines.js';
import { printResult } from '../../terminal/output.js';
import { formatAudit, formatDecisions } from '../../dmn/format-decision.js';
import { feelRuntime } from '../../feel/feel-runtime.js';
import { jsonText } from '../../feel/json-text.js';
import { formatValue } from '../../feel/format-value.js';

interface DmnOptions {
  readonly decision?: string;
  readonly context?: string;
  readonly audit?: boolean;
  readonly now?: string;
  readonly jsonl?: boolean;
  readonly json?: boolean;
}

/**
 * Runs `grevy dmn`.
 * @throws CommandFailure if the file is not valid DMN, or the decision cannot be evaluated
 */
export async function dmn(file: string | undefined, options: DmnOptions): Promise<void> {
  const runtime = feelRuntime(options.now);
  if (options.jsonl === true) {
    if (file !== undefined) throw new UsageFailure('--jsonl reads standard input and takes no file');
    await answerRequests(runtime);
    return;
  }
  if (file === undefined) throw new UsageFailure('Name a DMN file, or give requests with --jsonl');
  const model = await readModel(file);
  if (options.decision === undefined && options.context === undefined) {
    const decisions = model.decisions.map(({ id, name }) => ({ id, name }));
    printResult(options, formatDecisions(model), { id: model.id, name: model.name, decisions });
    return;
  }
  await evaluate(model, chosenDecision(model, options.decision), runtime, options);
}

async function answerRequests(runtime: FeelRuntime): Promise<void> {
  const encoder = new TextEncoder();
  const allUnderstood = await answerLines((line) => {
    const request = parseDmnFactRequest(line);
    return encodeDmnFact(request, encoder.encode(request.xml), runtime);
  });
  if (!allUnderstood)
    throw new UsageFailure('Some lines are not valid requests; their responses give the reasons');
}

async function readModel(file: string): Promise<DmnModel> {
  const bytes = await readFile(file).catch((error: unknown) => {
    throw new CommandFailure(`${file} cannot be read: ${messageOf(error)}`);
  });
  const read = readDmn(bytes);
  if (read.ok) return read.model;
  // `failure` is the error message that a deployment would give. That message does not say where the mistake is, so the detail is
  // appended.
  const detail = read.detail === undefined ? '' : ` (${inPlainWords(read.detail)})`;
  throw new CommandFailure(`${file} is not valid DMN: ${inPlainWords(read.failure)}${detail}`);
}

function chosenDecision(model: DmnModel, id: string | undefined): DmnDecision {
  const [first, second] = model.decisions;
  if (id === undefined && first !== undefined && second === undefined) return first;
  const chosen = model.decisions.find((decision) => decision.id === id);
  if (chosen !== undefined) return chosen;
  const choice = `The file has these decisions:\n${formatDecisions(model)}`;
  throw new UsageFailure(
    id === undefined ? `Choose with --decision. ${choice}` : `There is no decision "${id}". ${choice}`,
  );
}

async function evaluate(
  model: DmnModel,
  decision: DmnDecision,
  runtime: FeelRuntime,
  options: DmnOptions,
): Promise<void> {
  const context = fromJson(await jsonObjectArgument(options.context ?? '{}', '--context'));
  const lookup = (name: string) => (context instanceof FeelContext ? context.get(name) : undefined);
  const evaluation = evaluateDecision(model, decision, lookup, runtime);
  const { evaluated } = evaluation;
  if (options.json === true) {
    const audit = options.audit === true ? `,"audit":[${evaluated.map(auditJson).join(',')}]` : '';
    const outcome = evaluation.ok
      ? `"result":${jsonText(evaluation.value)}`
      : `"failure":${JSON.stringify(evaluation.message)},"failedDecision":${JSON.stringify(evaluation.failedDecisionId)}`;
    process.stdout.write(`{"decision":${JSON.stringify(decision.id)},${outcome}${audit}}\n`);
  } else {
    if (options.audit === true) process.stdout.write(`${formatAudit(evaluated)}\n`);
    if (evaluation.ok) process.stdout.write(`${formatValue(evaluation.value)}\n`);
  }
  if (!evaluation.ok) throw new CommandFailure(evaluation.message);
}

/** Builds the JSON by joining strings, because the values may contain numbers that JavaScript would round. */
function auditJson({ id, name, logic, inputs, matchedRules, output }: EvaluatedDecision): string {
  const inputTexts = inputs.map(
    (input) =>
      `{"id":${JSON.stringify(input.id)},"name":${JSON.stringify(input.name)},"value":${jsonText(input.value)}}`,
  );
  const ruleTexts = matchedRules.map(({ ruleId, ruleIndex, outputs }) => {
    const values = outputs.map(
      (each) =>
        `{"id":${JSON.stringify(each.id)},"name":${JSON.stringify(each.name)},"value":${jsonText(each.value)}}`,
    );
    return `{"ruleId":${JSON.stringify(ruleId)},"ruleIndex":${ruleIndex},"outputs":[${values.join(',')}]}`;
  });
  return (
    `{"id":${JSON.stringify(id)},"name":${JSON.stringify(name)},"logic":"${logic}",` +
    `"inputs":[${inputTexts.join(',')}],"matchedRules":[${ruleTexts.join(',')}],"output":${jsonText(output)}}`
  );
}
