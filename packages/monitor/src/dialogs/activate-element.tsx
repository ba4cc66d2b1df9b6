/** Activates an element in an ad-hoc sub-process by hand. */
import { useState } from 'preact/hooks';
import { type Model, nameIn } from '../diagram/model.js';
import { validationErrorOfVariables } from '../format/json.js';
import { SelectField } from '../parts/select.js';
import { JsonText } from '../server/json-text.js';
import { RequestDialog } from './request-dialog.js';
import { VariablesField } from './variables-field.js';

interface ActivateElementProps {
  readonly model: Model | undefined;
  readonly subProcessId: string;
  readonly subProcessKey: string;
}

export function ActivateElement({ model, subProcessId, subProcessKey }: ActivateElementProps) {
  const elementIds = model?.activatableIds.get(subProcessId) ?? [];
  const [elementId, setElementId] = useState(elementIds[0] ?? '');
  const [variables, setVariables] = useState('{}');
  const body = { elements: [{ elementId, variables: new JsonText(variables.trim() || '{}') }] };
  return (
    <RequestDialog
      title="Activate element"
      subtitle={nameIn(model, subProcessId)}
      effect="The element starts in addition to any active ones. The variables are local to it."
      action="Activate"
      isReady={elementId !== '' && validationErrorOfVariables(variables) === undefined}
      path={`/element-instances/ad-hoc-activities/${subProcessKey}/activation`}
      body={body}
      done={`${nameIn(model, elementId)} activated.`}
    >
      <SelectField
        label="Element"
        options={elementIds.map((id) => [id, nameIn(model, id)])}
        value={elementId}
        onChange={setElementId}
      />
      <VariablesField text={variables} onChange={setVariables} />
    </RequestDialog>
  );
}
