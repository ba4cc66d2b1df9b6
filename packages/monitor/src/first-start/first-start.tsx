/**
 * The getting-started screen of an empty server. It guides the user to a first instance, and advances automatically after each
 * step.
 */
import type { ProcessDefinition } from '@grevy/api';
import { useContext } from 'preact/hooks';
import { HOME } from '../address.js';
import { BASE_PATH } from '../base-path.js';
import { deploy } from '../deploy.js';
import { StartInstance } from '../dialogs/start-instance.js';
import { Copy } from '../parts/copy.js';
import { State } from '../parts/icon.js';
import { openDialog } from '../parts/stage.js';
import { WriteButton } from '../parts/write-button.js';
import { useDeniedText } from '../sign-in/denial.js';
import { NEEDS } from '../sign-in/needs.js';
import { CurrentUser } from '../sign-in/permissions.js';

const EXAMPLE_FILE = `${BASE_PATH}/operate/files/order.bpmn`;

interface Step {
  readonly title: string;
  readonly text: string;
  readonly command: string;
}

const STEPS: readonly Step[] = [
  {
    title: 'Deploy a process',
    text: 'Any BPMN file that Camunda Modeler saves for Camunda 8. Drop it anywhere on this page, or use the command.',
    command: 'grevy deploy order.bpmn',
  },
  {
    title: 'Start an instance',
    text: 'The instance appears on this page immediately.',
    command: `grevy create order --variables '{"total": 10}'`,
  },
  {
    title: 'Run a worker',
    text: 'A worker polls for jobs of one type. This one completes every job without changing variables.',
    command: 'grevy create worker charge-card --handler cat',
  },
];

export function FirstStart({ definition }: { definition: ProcessDefinition | undefined }) {
  const done = definition === undefined ? 0 : 1;
  const needs =
    definition === undefined ? NEEDS.deploy() : NEEDS.startInstance(definition.processDefinitionId);
  const user = useContext(CurrentUser);
  const denied = useDeniedText(needs);
  const deployExample = async () => {
    const file = await fetch(EXAMPLE_FILE);
    deploy(user, [new File([await file.blob()], 'order.bpmn')], HOME);
  };
  return (
    <main class="first-start">
      <h1>{done === 0 ? 'No processes yet' : 'No instances yet'}</h1>
      <p class="lead">The server is ready. Get started in three steps:</p>
      <ol>
        {STEPS.map(({ title, text, command }, index) => (
          <li key={title} class={index < done ? 'done' : index === done ? 'now' : ''}>
            <h2>{title}</h2>
            <p>{text}</p>
            <Copy text={command} />
            {index === done && (
              <div class="act">
                {definition === undefined ? (
                  <>
                    <WriteButton class="primary" needs={needs} onClick={() => void deployExample()}>
                      Deploy the example
                    </WriteButton>
                    <a class="link" href={EXAMPLE_FILE} download="order.bpmn">
                      Download the example
                    </a>
                  </>
                ) : (
                  <WriteButton
                    needs={needs}
                    class="primary"
                    onClick={() =>
                      openDialog(<StartInstance definition={definition} example={'{"total": 10}'} opensIt />)
                    }
                  >
                    Start an instance…
                  </WriteButton>
                )}
              </div>
            )}
            {index === done && denied !== undefined && <p class="denied">{denied}</p>}
          </li>
        ))}
      </ol>
      <p class="soft waiting">
        <State name="wait" size={12} />
        Waiting for the first {done === 0 ? 'deployment' : 'instance'}. This page updates automatically.
      </p>
    </main>
  );
}
