/** Finds the jobs, called processes, messages and signals that lack their input, and the forms that contradict the contract. */
import type { ContractFlow } from '../contract-flow.js';
import { startsProcess } from '../element-data.js';
import type { Exchange, Exchanges } from '../exchanges.js';
import type { Position } from '../reaching-writes.js';
import { namesIn, type Value } from '../scope.js';
import { isOwnStage, stageOfJob } from '../stages.js';
import { misfits, misfitsOfFields } from './misfits.js';
import { NOUNS, suggestion, type Violation } from './violation.js';

const ABSENCES: Readonly<Record<Exclude<Value['presence'], 'present'>, string>> = {
  missing: 'which nothing has written or passed on by then',
  skipped: 'but one path leads here without writing it',
  optional: 'which its writer may omit',
};

export function* unmetNeeds(flow: ContractFlow, { all }: Exchanges): Generator<Violation> {
  for (const exchange of all) {
    const { by, section, supplies } = exchange;
    yield* formMisfits(flow, exchange);
    const found = { place: { file: by.file, xml: by.xml }, position: positionOfInput(flow, exchange) };
    const needs = `The ${NOUNS.get(section)} '${exchange.name}' needs`;
    for (const [name, { shape, isOptional }] of supplies?.fields ?? []) {
      if (!flow.models.budget.spend(shape.size)) return;
      const { presence, written, isExact, tested } = flow.valueAt(name, found.position);
      if (presence !== 'present' && isOptional !== true) {
        const advice = presence === 'missing' ? suggestion(name, ...namesIn(found.position.scope)) : '';
        yield {
          ...found,
          kind: 'missing-input',
          message: `${needs} '${name}', ${ABSENCES[presence]}.${advice}`,
          without: name,
          isUnproven:
            presence === 'missing' ? tested.includes(name) : presence === 'skipped' || tested.length > 0,
        };
      }
      const needsText = isOptional !== true && shape.scalars.has('string') && !shape.scalars.has('null');
      if (
        needsText &&
        presence === 'present' &&
        isExact &&
        comesFromOptionalText(flow, name, found.position)
      ) {
        const message = `${needs} '${name}', but its form field is optional. Require the field, or make the variable optional in the contract.`;
        yield { ...found, kind: 'missing-input', message, variable: name, isUnproven: true };
      }
      for (const { message, ...misfit } of misfits(name, written, shape, isExact))
        yield { ...found, ...misfit, variable: name, message: `${needs} ${message}` };
    }
  }
}

/**
 * Whether a variable comes from an optional text field of a form. Such a variable may be absent, because the server accepts the
 * form without it. Optional numbers, dates and choices need no such check, because their inferred types already include null.
 * @param isMapped whether the name is the source of an output mapping of the form's task
 */
function comesFromOptionalText(
  flow: ContractFlow,
  name: string,
  position: Position,
  isMapped = false,
): boolean {
  const writes = [...flow.reaching.originsOf(name, position).keys()].filter((each) => each !== 'unwritten');
  return (
    writes.length > 0 &&
    writes.every((write) => {
      if (write === 'undeclared' || write.by.form === undefined) return false;
      const { by, source, point } = write;
      if (source === undefined) return write.isOptional === true && write.by.form.isOptionalText(name);
      const copied = source.feel?.trim() ?? '';
      const isReplaced = by.assignments.some((other) => other.variable === copied && other.source !== source);
      if (isMapped || isReplaced || point.stage !== 'output') return false;
      return (
        write.by.form.isOptionalText(copied) &&
        comesFromOptionalText(flow, copied, flow.positionOf(by, 'result'), true)
      );
    })
  );
}

export function positionOfInput(flow: ContractFlow, { by, job }: Exchange): Position {
  if (job === undefined) return flow.passedOnBy(by);
  const position = flow.positionOf(by, isOwnStage(by, job) ? job : stageOfJob(by, job));
  // The start listeners of a process see the variables that the instance was created with.
  if (by.element === by.process && stageOfJob(by, job) !== 'output')
    return { ...position, point: flow.controlFlowOf(by.process).started };
  return isOwnStage(by, job)
    ? { ...position, point: position.point.predecessors[0] ?? position.point }
    : position;
}

/** Finds mismatches between a task's form and its contract entry. The task list sends only the fields of the form. */
function* formMisfits(flow: ContractFlow, { by, job, receives }: Exchange): Generator<Violation> {
  if (by.form === undefined || receives === undefined || job !== undefined) return;
  const fields = by.form.submitted(startsProcess(by) ? 'whole' : 'partial');
  const found = { place: { file: by.file, xml: by.xml }, position: flow.positionOf(by, 'active') };
  for (const { message, ...misfit } of misfitsOfFields('', { fields, extent: 'whole' }, receives, true))
    yield { ...found, ...misfit, message: `From the form of this element, the contract needs ${message}` };
}
