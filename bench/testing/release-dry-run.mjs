// The time of `grevy deploy --dry-run` against INSTANCES instances of VERSIONS versions. The target is ten seconds.
// The instances wait at 20 tasks, and the release gives the last worker an input that half of them lack.
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { print } from '../harness/result.mjs';
import { GREVY, startServer } from '../harness/server.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { connect, insist, repeat } from '../harness/workload.mjs';

const VERSIONS = sizeOf('VERSIONS', 50);
const PER_VERSION = Math.ceil(sizeOf('INSTANCES', 100_000) / VERSIONS);

const tasks = Array.from({ length: 20 }, (_, index) => `task${index}`);
const stepOf = (
  id,
  at,
) => `<sequenceFlow id="to-${id}" sourceRef="${tasks[at - 1] ?? 'start'}" targetRef="${id}" />
  <serviceTask id="${id}"><extensionElements><zeebe:taskDefinition type="${id}" /></extensionElements></serviceTask>`;
const modelOf = (version) => `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="http://grevy.test">
  <process id="order" name="Order ${version}" isExecutable="true"><startEvent id="start" />${tasks.map(stepOf).join('')}</process>
</definitions>`;

const server = await startServer();
const client = connect(server);
let lacking = 0;
for (let version = 1; version <= VERSIONS; version++) {
  await insist(() =>
    client.deployResource({ resources: [{ name: 'order.bpmn', content: Buffer.from(modelOf(version)) }] }),
  );
  await repeat(PER_VERSION, 64, (index) => {
    const hasCurrency = index % 2 === 0;
    if (!hasCurrency) lacking++;
    const variables = {
      total: index,
      customer: { name: `c${index}` },
      note: 'x'.repeat(200),
      ...(hasCurrency && { currency: 'EUR' }),
    };
    const startInstructions = [{ elementId: tasks[(index >> 1) % tasks.length] }];
    return insist(() =>
      client.createProcessInstance({ bpmnProcessId: 'order', variables, startInstructions }),
    );
  });
}
await client.close();
// This request times out until the history has caught up.
while (
  (await fetch(`http://${server.restAddress}/v2/grevy/running-versions?tenantId=<default>`)).status === 504
);
await server.whenQuiet();

const folder = temporaryDirectory();
const reads = {
  required: ['total', 'customer'],
  properties: { total: { type: 'number' }, customer: { required: ['name'] } },
};
const start = { ...reads, required: [...reads.required, 'currency'] };
const jobs = Object.fromEntries(tasks.map((id) => [id, { reads: id === tasks.at(-1) ? start : reads }]));
writeFileSync(join(folder, 'contract.json'), JSON.stringify({ processes: { order: { start } }, jobs }));
writeFileSync(join(folder, 'order.bpmn'), modelOf(VERSIONS + 1));

const [startedMs, cpuMs] = [performance.now(), server.cpuMs];
const flags = ['--dry-run', '--json', '--address', server.address, '--restAddress', server.restAddress];
const { stdout, stderr } = spawnSync(process.execPath, [GREVY, 'deploy', folder, ...flags], {
  encoding: 'utf8',
});
const dryRunMs = Math.round(performance.now() - startedMs);
const { findings = [], summary } = JSON.parse(stdout || '{}');
const found = findings.reduce((sum, { count }) => sum + count, 0);
if (found !== lacking)
  throw new Error(`The dry run names ${found} instances instead of ${lacking}. ${stderr}`);
print({ ...summary, dryRunMs, serverCpuMs: server.cpuMs - cpuMs });
await server.stop();
