// @module-tag long
// Deploying or migrating to unchanged models has no finding, wherever an instance of an example waits.
import { readdirSync, readFileSync } from 'node:fs';
import { Release } from '@grevy/bpmn/data-flow';
import { targetsIn } from '@grevy/engine/deployment';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { expect, it } from 'vitest';
import { parseContract } from '../src/model-check/contract/read-contract.js';
import { modelDataOf, readModels } from '../src/model-check/read-models.js';
import { checkRelease } from '../src/model-check/release/check-release.js';
import { findLinks } from '../src/model-check/release/linked-models.js';
import { MigrationTarget } from '../src/model-check/release/migration-target.js';
import { stateOf } from '../src/model-check/release/running-server.js';

const object = (...names) => ({
  type: 'object',
  properties: Object.fromEntries(names.map((name) => [name, { type: 'number' }])),
  required: names,
});

const CALL_IN_A_CYCLE = {
  'p.bpmn': modelToXml(`process p
    start: startEvent
    again: exclusiveGateway
    call: callActivity calls=c out.total="=sum"
    done: exclusiveGateway default=back
    end: endEvent
    f1: start -> again
    f2: again -> call
    check: userTask native=true
    f3: call -> check
    f5: check -> done
    f4: done -> end if "=total > 1"
    back: done -> again`),
  'c.bpmn': modelToXml(`process c
    begin: startEvent
    rate: serviceTask type=rate
    add: serviceTask type=add
    g1: begin -> rate
    g2: rate -> add`),
  'contract.json': JSON.stringify({
    processes: { p: { start: object() } },
    userTasks: { check: {} },
    jobs: { rate: { returns: object('fee') }, add: { reads: object('fee'), returns: object('sum') } },
  }),
};

const PARALLEL_CALL_IN_A_CYCLE = {
  ...CALL_IN_A_CYCLE,
  'c.bpmn': modelToXml(`process c
    begin: startEvent
    fork: parallelGateway
    rate: serviceTask type=rate
    join: parallelGateway
    add: serviceTask type=add
    g1: begin -> fork
    g2: fork -> rate
    g3: fork -> join
    g4: rate -> join
    g5: join -> add`),
};

function filesIn(folder: string) {
  const url = new URL(`../../../${folder}/`, import.meta.url);
  const names = readdirSync(url).filter((name) => /\.(bpmn|dmn|form)$|^contract\./.test(name));
  return Object.fromEntries(names.map((name) => [name, readFileSync(new URL(name, url), 'utf8')]));
}

/** Each model has its kind and its ID as its key. */
function boundModelsOf(models) {
  return models.flatMap(({ resource, content }) =>
    targetsIn(resource).map(({ kind, id }) => {
      const model = { key: `${kind} ${id}`, kind, id, base64: content.toString('base64') };
      const links = (kind === 'process' ? findLinks(model) : []).flatMap((link) =>
        link.elementIds.map((elementId) => ({ elementId, key: `${link.kind} ${link.id}` })),
      );
      return { ...model, links };
    }),
  );
}

/** Returns an instance at each task and call activity, which has only the variables that every instance has there. */
function groupsOf(processId: string, { flow, models }: Release, { links }) {
  const waiting = models.elements.filter(
    ({ process, element }) => process.id === processId && /_TASK$|^CALL_ACTIVITY$/.test(element.elementType),
  );
  const namesAt = (by, stage) =>
    [...flow.writes.keys()].filter(
      (name) => flow.valueAt(name, flow.positionOf(by, stage)).presence === 'present',
    );
  return waiting.map((by) => {
    const elementId = by.element.id;
    const open = links.filter((link) => link.elementId === elementId && !link.key.startsWith('decision'));
    return {
      count: 1,
      tokens: [{ elementId, locals: [] }],
      values: namesAt(by, 'active').map((name) => ({ path: [name], type: 'unknown' })),
      openLinks: open.map(({ key }) => ({ calledProcessId: null, elementId, kind: key.split(' ')[0], key })),
    };
  });
}

it.each([
  ['a call with an output mapping in a cycle', CALL_IN_A_CYCLE],
  ['such a call with parallel branches', PARALLEL_CALL_IN_A_CYCLE],
  ...['examples/order/models', 'packages/grevy/template/expenses/models', 'bench/company/claims'].map(
    (folder) => [folder, filesIn(folder)],
  ),
])('%s', async (_, texts) => {
  const [contractName] = Object.keys(texts).filter((name) => name.startsWith('contract.'));
  const declared = await parseContract(contractName, texts[contractName]);
  const files = Object.keys(texts)
    .filter((name) => name !== contractName)
    .map((name) => ({ name, path: name, content: Buffer.from(texts[name]) }));
  const models = readModels(files, { nowMs: 0, zone: 'UTC', random: () => 0 });
  const all = boundModelsOf(models);
  const modelsOf = (key) => {
    const keys = new Set([key]);
    const byKey = (wanted) => all.find((each) => each.key === wanted);
    for (const each of keys) for (const link of byKey(each).links) keys.add(link.key);
    return [...keys].map(byKey);
  };
  const release = new Release(modelDataOf(models, declared.contract));
  expect(declared.problems).toEqual([]);

  for (const process of all.filter(({ kind }) => kind === 'process')) {
    const { key, id } = process;
    const groups = groupsOf(id, release, process);
    const version = {
      processDefinitionKey: key,
      latestProcessDefinitionKey: key,
      processDefinitionId: id,
      deployedWith: [],
    };
    const server = { modelsOf: async (each) => modelsOf(each), statesOf: async () => groups };
    const openFiles = new Map(all.map((each) => [each.key, modelsOf(each.key)]));
    const target = new MigrationTarget(
      modelsOf(key),
      { mappingInstructions: [] },
      openFiles,
      declared.contract,
    );
    const source = modelsOf(key);

    expect(groups).not.toEqual([]);
    expect(await checkRelease(models, declared, [version], server)).toEqual([]);
    for (const group of groups)
      expect(target.check(stateOf(group), group.openLinks, source)).toEqual({
        missingVariables: [],
        keptModels: [],
      });
  }
});
