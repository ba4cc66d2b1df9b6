/** Shows the properties that a BPMN element has in the model. */
import { toDecisionDefinition, toProcess } from '../address.js';
import type { Model } from '../diagram/model.js';
import { useScrollArea } from '../parts/scroll-area.js';
import { type Setting, settingsOf } from './element-settings.js';
import { Fact } from './fact.js';

interface ElementDefinitionProps {
  readonly model: Model;
  readonly elementId: string;
  readonly tenantId: string;
  /** The IDs of the sequence flows that the displayed instance has taken. */
  readonly takenFlowIds?: readonly string[];
}

export function ElementDefinition({ model, elementId, tenantId, takenFlowIds = [] }: ElementDefinitionProps) {
  const list = useScrollArea<HTMLDListElement>();
  const element = model.elements.get(elementId);
  if (element === undefined) return null;
  const { type, documentation = '' } = element;
  return (
    <dl class="settings" ref={list}>
      <div>
        <dt>{type.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)}</dt>
        <dd class="mono">{elementId}</dd>
      </div>
      {settingsOf(model, elementId).map((setting, index) => {
        const to = addressOf(setting, tenantId);
        return (
          <Fact key={index} label={setting.label}>
            {to === undefined ? (
              <span class="mono">{setting.value}</span>
            ) : (
              <a class="link mono" href={to}>
                {setting.value}
              </a>
            )}
            {takenFlowIds.includes(setting.flowId ?? '') && <b> taken</b>}
          </Fact>
        );
      })}
      {documentation !== '' && <Fact label="Documentation">{documentation}</Fact>}
    </dl>
  );
}

/**
 * Returns the URL of the process or decision that a setting names. Returns undefined for an expression, whose value is known only
 * at run time.
 */
function addressOf({ label, value }: Setting, tenantId: string): string | undefined {
  if (value.startsWith('=')) return undefined;
  if (label === 'Called process') return toProcess(value, '', undefined, tenantId);
  return label === 'Decision' ? toDecisionDefinition(value, tenantId) : undefined;
}
