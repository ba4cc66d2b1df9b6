// Parts of the models with which `dimensions.mjs` grows one thing at a time.

export const times = (count, make) => Array.from({ length: count }, (_, index) => make(index));
export const extension = (xml) => `<extensionElements>${xml}</extensionElements>`;
export const flow = (from, to) => `<sequenceFlow id="${from}_${to}" sourceRef="${from}" targetRef="${to}" />`;
export const chain = (...ids) =>
  ids
    .slice(1)
    .map((id, index) => flow(ids[index], id))
    .join('');
export const task = (id, content = '') =>
  `<serviceTask id="${id}">${extension('<zeebe:taskDefinition type="work" />')}${content}</serviceTask>`;
export const loop = (attributes = '', isSequential = false) =>
  `<multiInstanceLoopCharacteristics isSequential="${isSequential}">${extension(
    `<zeebe:loopCharacteristics inputCollection="=items" inputElement="item" ${attributes} />`,
  )}</multiInstanceLoopCharacteristics>`;
export const catching = (id, definition) =>
  `<intermediateCatchEvent id="${id}">${definition}</intermediateCatchEvent>`;
export const condition = (text) =>
  `<conditionalEventDefinition><condition xsi:type="tFormalExpression">=${text}</condition></conditionalEventDefinition>`;
export const forEachItem = (content) =>
  `<subProcess id="each">${loop()}<startEvent id="inner" />${content}</subProcess>${flow('start', 'each')}`;

export const OUTPUT = 'outputCollection="results" outputElement="=result"';
export const MESSAGE = '<messageEventDefinition messageRef="m" />';
export const AWAITS_MESSAGE = catching('wait', MESSAGE) + flow('start', 'wait');
export const AWAITS_SIGNAL =
  catching('wait', '<signalEventDefinition signalRef="s" />') + flow('start', 'wait');
export const ONE_TASK = task('work') + flow('start', 'work');

/** The process `p`, with the start event `start`. */
export const modelOf = (content) =>
  `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" targetNamespace="http://grevy.test">
  <message id="m" name="m">${extension('<zeebe:subscription correlationKey="=key" />')}</message><signal id="s" name="s" />
  <process id="p" isExecutable="true"><startEvent id="start" />${content}</process></definitions>`;
