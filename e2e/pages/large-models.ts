// Models without a picture, which the monitor draws by itself.

/** Tasks one behind the other; the first one waits. */
export function wideProcess(id: string, name: string, steps: number): string {
  const numbers = Array.from({ length: steps }, (_, index) => index + 1);
  return definitions(`
    <process id="${id}" name="${escaped(name)}" isExecutable="true">
      <startEvent id="start" /><sequenceFlow id="f0" sourceRef="start" targetRef="step-1" />
      ${numbers
        .map(
          (n) =>
            `<serviceTask id="step-${n}" name="${escaped(name)}">
               <extensionElements><zeebe:taskDefinition type="step" /></extensionElements>
             </serviceTask>
             <sequenceFlow id="f${n}" sourceRef="step-${n}" targetRef="${n < steps ? `step-${n + 1}` : 'end'}" />`,
        )
        .join('')}
      <endEvent id="end" />
    </process>`);
}

/** Ten element instances for each repetition; the last one waits. */
export function manyRows(repetitions: number): string {
  const passes = [1, 2, 3, 4, 5, 6, 7, 8];
  return definitions(`
    <process id="many" name="Many rows" isExecutable="true">
      <startEvent id="start" /><sequenceFlow id="to-each" sourceRef="start" targetRef="each" />
      <subProcess id="each" name="Each">
        <multiInstanceLoopCharacteristics><extensionElements>
          <zeebe:loopCharacteristics inputCollection="=for i in 1..${repetitions} return i" inputElement="i" />
        </extensionElements></multiInstanceLoopCharacteristics>
        <startEvent id="begin" /><sequenceFlow id="f0" sourceRef="begin" targetRef="pass-1" />
        ${passes.map((n) => `<task id="pass-${n}" name="Pass ${n}" /><sequenceFlow id="f${n}" sourceRef="pass-${n}" targetRef="${n < 8 ? `pass-${n + 1}` : 'wait'}" />`).join('')}
        <serviceTask id="wait" name="Wait">
          <extensionElements><zeebe:taskDefinition type="wait" /></extensionElements>
        </serviceTask>
      </subProcess>
    </process>`);
}

function definitions(content: string): string {
  return `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
    xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">${content}</definitions>`;
}

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
}
