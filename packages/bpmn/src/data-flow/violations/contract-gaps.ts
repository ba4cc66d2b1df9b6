/**
 * Finds the job types and other sources of variables that the models use but the contract does not declare, and the entries of
 * the contract that no model uses.
 */
import type { ContractFlow } from '../contract-flow.js';
import { throwsEvent } from '../element-data.js';
import type { Exchange, Exchanges } from '../exchanges.js';
import type { Mistake } from '../mistakes/mistake.js';
import { NOUNS, suggestion } from './violation.js';

const CONSEQUENCE = 'so names that nobody writes are not reported behind this element.';

export function* contractGaps(flow: ContractFlow, exchanges: Exchanges): Generator<Mistake> {
  const { contract, all } = exchanges;
  for (const [section, noun] of NOUNS) {
    const uses = all.filter((exchange) => exchange.section === section);
    for (const use of uses) if (use.isUndeclared) yield undeclared(use, noun, contract[section]);
    const used = new Set(uses.flatMap(({ name }) => name ?? []));
    // A contract entry is certainly unused only if the models write all names of its kind, such as all job types, as literals. A
    // name that is an expression could evaluate to the entry's name.
    const isCertain = uses.every(({ name }) => name !== undefined);
    const verb = section === 'processes' ? 'a none start event or a call of ' : '';
    for (const [name, { line }] of contract[section]) {
      if (used.has(name)) continue;
      const message = `No checked model has ${verb}the ${noun} '${name}'.${suggestion(name, used)}`;
      yield { kind: 'unused-entry', place: { file: contract.file, line }, message, isCertain };
    }
  }
  for (const { hasUnknownResults, file, xml } of flow.models.elements)
    if (hasUnknownResults)
      yield {
        kind: 'undeclared',
        place: { file, xml },
        message: `The result expression is no plain context, ${CONSEQUENCE}`,
      };
  yield* unmatchedErrors(flow, exchanges);
}

/**
 * Builds the finding for a source of variables, such as a job type, that the contract does not declare. The finding counts as a
 * certain mistake only if adding an entry to the contract would fix it.
 */
function undeclared(
  { by, name, section }: Exchange,
  noun: string,
  entries: ReadonlyMap<string, unknown>,
): Mistake {
  const found = { kind: 'undeclared', place: { file: by.file, xml: by.xml } } as const;
  if (name === undefined) return { ...found, message: `The ${noun} is an expression, ${CONSEQUENCE}` };
  if (section === 'processes' && 'processId' in by.element)
    return { ...found, message: `The results of the process '${name}' are unknown, ${CONSEQUENCE}` };
  const advice = suggestion(name, entries) || ` Add it under '${section}'.`;
  return {
    ...found,
    message: `The contract lacks the ${noun} '${name}', ${CONSEQUENCE}${advice}`,
    isCertain: true,
  };
}

function* unmatchedErrors(
  { models }: ContractFlow,
  { contract, all, caughtErrors, throws }: Exchanges,
): Generator<Mistake> {
  const used = new Set(all.flatMap(({ job, name }) => (job ? name : [])));
  const codes = new Set<string>();
  for (const [type, job] of contract.jobs) {
    for (const [code, payload] of job.throws) {
      codes.add(code);
      if (!used.has(type) || caughtErrors.has(payload)) continue;
      const message = `No model catches the error '${code}' of the job type '${type}', so it raises an incident.`;
      yield {
        kind: 'unused-entry',
        place: { file: contract.file, line: payload.line },
        message,
        isCertain: true,
      };
    }
  }
  for (const { element, texts, file, xml } of models.elements) {
    const code = texts.find((text) => text.xml.localName === 'error')?.text;
    if (!code || throwsEvent({ xml }) || throws.has(element)) continue;
    const advice = suggestion(code, codes) || " If a worker does, add the code to 'throws' in the contract.";
    const message = `Nothing throws the error '${code}' to this event.${advice}`;
    yield { kind: 'impossible-option', place: { file, xml }, message, isCertain: true };
  }
}
