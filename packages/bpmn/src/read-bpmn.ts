/** Reads a BPMN file into executable processes (spec 10 §7.1, steps 1 to 3). */
import { descendantsOf, readXml, type XmlDocument, type XmlOrigin } from '@grevy/xml';
import { BuildFailure } from './build/build-failure.js';
import { buildProcess, checkIds } from './build/process.js';
import { BpmnDocument, idOf, isBpmn, UnresolvedFlow } from './document/bpmn-document.js';
import { FLOW_NODES } from './document/element-kinds.js';
import { LATEST_SEMANTICS_LEVEL, Semantics } from './document/semantics.js';
import type { DeploymentEvaluation } from './expression/evaluation-failure.js';
import { ExpressionCompiler } from './expression/expression-compiler.js';
import type { ExecutableProcess } from './model/elements.js';
import type { ReadMeter } from './read-meter.js';
import { bpmnSchema } from './schema/bpmn-schema.js';
import { DESIGN_RULES } from './validation/design/design-rules.js';
import { problemOf, reportViolations, type ModelRejection } from './validation/report.js';
import { RuleSet } from './validation/rule.js';
import { runtimeRules } from './validation/runtime/runtime-rules.js';

export interface BpmnResource {
  readonly name: string;
  readonly bytes: Uint8Array;
}

export interface ReadBpmnOptions extends DeploymentEvaluation {
  /** Whether tasks with `zeebe:userTask` are to run as jobs (spec 31 §9). */
  readonly runsUserTasksAsJobs?: boolean | undefined;
  /** Whether another server has stored the file, as in an import. Its encoding is then read as that of a deployed file. */
  readonly isStored?: boolean;
}

export type ReadBpmnResult =
  | {
      readonly ok: true;
      /** The executable processes, in document order. */
      readonly processes: readonly ExecutableProcess[];
      /** The ids of all processes of the file, executable or not. */
      readonly allProcessIds: readonly string[];
      readonly semantics: Semantics;
    }
  | Rejected;

type Rejected = ModelRejection & { readonly ok: false };

const DESIGN = new RuleSet(DESIGN_RULES);

/**
 * Reads a file that is being deployed, and applies every validation rule.
 * @throws any error that the meter in `options` throws
 */
export function readBpmn(resource: BpmnResource, options: ReadBpmnOptions): ReadBpmnResult {
  const { meter } = options;
  const xml = readDefinitions(resource, options.isStored === true ? 'stored' : 'new', meter);
  if (!xml.ok) return xml;
  return guard(resource, () => {
    const semantics = new Semantics(LATEST_SEMANTICS_LEVEL, options.runsUserTasksAsJobs);
    const document = new BpmnDocument(xml.document, semantics);
    meter?.elements(countElements(document));
    const compiler = new ExpressionCompiler(meter);
    const runtime = new RuleSet(runtimeRules(compiler, options));
    const violations = [DESIGN.check(document), runtime.check(document)];
    if (violations.some((found) => found.length > 0)) {
      const block = reportViolations(resource.name, violations, meter);
      return { ok: false, block, problems: violations.flat().map(problemOf) };
    }
    return build(document, compiler);
  });
}

/**
 * Reads a BPMN file that has already been deployed, with the semantics level that was stored with it. It applies no validation
 * rules and no limit on the work.
 */
export function readDeployedBpmn(
  resource: BpmnResource,
  semanticsLevel = LATEST_SEMANTICS_LEVEL,
  runsUserTasksAsJobs = false,
): ReadBpmnResult {
  const xml = readDefinitions(resource, 'stored');
  if (!xml.ok) return xml;
  const semantics = new Semantics(semanticsLevel, runsUserTasksAsJobs);
  return guard(resource, () => build(new BpmnDocument(xml.document, semantics), new ExpressionCompiler()));
}

type XmlResult = { readonly ok: true; readonly document: XmlDocument } | Rejected;

function readDefinitions({ name, bytes }: BpmnResource, origin: XmlOrigin, meter?: ReadMeter): XmlResult {
  const xml = readXml(bytes, bpmnSchema(), meter, origin);
  if (xml.ok) return xml;
  const { severity, line, message } = xml.problem;
  const kind = severity === 'fatal' ? 'Fatal Error' : 'Error';
  return {
    ok: false,
    block: `'${name}': ${kind}: URI=null Line=${line}: ${message}`,
    problems: [{ message, line }],
  };
}

function countElements({ executableProcesses }: BpmnDocument): number {
  return executableProcesses
    .flatMap((process) => [...descendantsOf(process)])
    .filter((element) => FLOW_NODES.has(element.localName) || isBpmn(element, 'sequenceFlow')).length;
}

function build(document: BpmnDocument, compiler: ExpressionCompiler): ReadBpmnResult {
  checkIds(document);
  return {
    ok: true,
    processes: document.executableProcesses.map((process) => buildProcess(process, document, compiler)),
    allProcessIds: document.processes.map(idOf).filter((id) => id !== undefined),
    semantics: document.semantics,
  };
}

/** Runs `read`, and turns a failure that no validation rule covers into a rejection with the failure's plain message. */
function guard({ name }: BpmnResource, read: () => ReadBpmnResult): ReadBpmnResult {
  try {
    return read();
  } catch (error) {
    if (error instanceof BuildFailure || error instanceof UnresolvedFlow) {
      const { element, message } = error;
      const problem = element === undefined ? { message } : problemOf({ element, message });
      return { ok: false, block: `'${name}': ${message}`, problems: [problem] };
    }
    throw error;
  }
}
