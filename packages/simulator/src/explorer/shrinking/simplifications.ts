/**
 * Generates the variants of an installation or a step that are simpler in one respect. The biggest simplifications come first.
 */
import { isInModelLanguage } from '../deployment-request.js';
import { shrinkModel } from '../models/shrink-model.js';
import { ADMINISTRATOR, type Installation, type Json, type Request } from '../product.js';
import type { ScenarioFile, Step } from '../scenario.js';

export function* simplerInstallations(installation: Installation): Generator<Installation> {
  if (installation.brokers > 1) yield { ...installation, brokers: 1 };
  for (let partitions = 1; partitions < installation.partitions; partitions++)
    yield { ...installation, partitions };
  if (installation.hasAuthorizations) yield { ...installation, hasAuthorizations: false };
  if (installation.hasTenants) yield { ...installation, hasTenants: false };
}

export function* simplerSteps(step: Step): Generator<Step> {
  if ('caller' in step && step.caller !== ADMINISTRATOR) yield { ...step, caller: ADMINISTRATOR };
  if (step.kind === 'call') for (const request of simplerRequests(step.request)) yield { ...step, request };
  if (step.kind === 'deploy') for (const files of simplerFiles(step.files)) yield { ...step, files };
}

function* simplerRequests(request: Request): Generator<Request> {
  if (request.body === undefined) return;
  for (const body of smallerValues(request.body)) yield { ...request, body };
}

function* simplerFiles(files: readonly ScenarioFile[]): Generator<readonly ScenarioFile[]> {
  if (files.length > 1) for (const index of files.keys()) yield files.toSpliced(index, 1);
  for (const [index, file] of files.entries()) {
    if (isInModelLanguage(file))
      for (const text of shrinkModel(file.text)) yield files.with(index, { ...file, text });
  }
}

/** Yields the variants of a JSON value that each lack one item or property, at any depth. */
function* smallerValues(value: Json): Generator<Json> {
  if (typeof value !== 'object' || value === null) return;
  const entries = Object.entries(value);
  const valueOf = (changed: readonly (readonly [string, Json])[]): Json =>
    Array.isArray(value) ? changed.map(([, item]) => item) : Object.fromEntries(changed);
  for (const index of entries.keys()) yield valueOf(entries.toSpliced(index, 1));
  for (const [index, [name, item]] of entries.entries()) {
    for (const smaller of smallerValues(item)) yield valueOf(entries.with(index, [name, smaller]));
  }
}
