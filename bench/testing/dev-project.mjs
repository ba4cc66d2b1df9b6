// The models of a generated project, and a running `grevy dev`.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { SERVER_FLAGS } from '../harness/settings.mjs';

const taskOf = (id) => `<serviceTask id="${id}"><extensionElements><zeebe:taskDefinition type="${id}" />
  <zeebe:ioMapping><zeebe:input source="=total * 2" target="total" /></zeebe:ioMapping></extensionElements></serviceTask>`;

/** A sequence of service tasks, whose IDs are also their job types. */
export function modelOf(processId, tasks, version) {
  const ids = ['start', ...tasks, 'end'];
  const flows = ids
    .slice(1)
    .map((id, at) => `<sequenceFlow id="f${at}" sourceRef="${ids[at]}" targetRef="${id}" />`);
  return `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="http://grevy.test">
  <process id="${processId}" name="Order ${version}" isExecutable="true">
    <startEvent id="start" />${tasks.map(taskOf).join('')}<endEvent id="end" />${flows.join('')}
  </process>
</definitions>`;
}

/** Runs `work` while `grevy dev` watches the folder. `printed` waits for the next line that contains a text. */
export async function withDev(bundle, folder, work) {
  const ports = ['--port', '0', '--rest-port', '0', '--management-port', '0'];
  const dev = spawn(process.execPath, [...SERVER_FLAGS, `${bundle}/main.js`, 'dev', ...ports], {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(dev, 'exit');
  const lines = createInterface({ input: dev.stdout })[Symbol.asyncIterator]();

  async function printed(text) {
    for (;;) {
      const { value, done } = await lines.next();
      if (done || /: error: |^grevy: /.test(value)) throw new Error(value ?? 'grevy dev has ended.');
      if (value.includes(text)) return;
    }
  }

  try {
    await printed('Ctrl-C');
    return await work({ pid: dev.pid, printed });
  } finally {
    dev.kill();
    await ended;
  }
}
