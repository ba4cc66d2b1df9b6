// Writes a BPMN file as the Camunda Modeler saves it, with shapes, connections and the bounds of labels.

const COLUMN_WIDTH = 150;
const ROW_HEIGHT = 130;
/** The Modeler saves the bounds of a label as tight as the text in its own font allows. */
const CHARACTER_WIDTH = 5.4;
const MAX_LABEL_WIDTH = 90;
const LINE_HEIGHT = 14;

/**
 * @param process `id`, `name`, `versionTag`, `nodes`, `flows`, and `roots` (XML of messages and errors).
 * A node has `type`, `id`, `name`, `at: [column, row]` or `attachedTo`, and optionally `attributes`, `zeebe` and `body` as XML.
 * A flow is `[source, target]` or `[source, target, name, condition]`.
 */
export function drawProcess({ id, name, versionTag, nodes, flows, roots = '' }) {
  const bounds = new Map();
  for (const node of nodes) bounds.set(node.id, boundsOf(node, bounds));
  return `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI"
  xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
  id="Definitions_${id}" targetNamespace="http://bpmn.io/schema/bpmn">
<bpmn:process id="${id}" name="${escaped(name)}" isExecutable="true">
${extensions(versionTag && `<zeebe:versionTag value="${versionTag}" />`)}
${nodes.map((node) => nodeXml(node, flows)).join('\n')}
${flows.map(flowXml).join('\n')}
</bpmn:process>
${roots}
<bpmndi:BPMNDiagram id="Diagram"><bpmndi:BPMNPlane id="Plane" bpmnElement="${id}">
${nodes.map((node) => shapeXml(node, bounds.get(node.id))).join('\n')}
${flows.map((flow) => edgeXml(flow, bounds)).join('\n')}
</bpmndi:BPMNPlane></bpmndi:BPMNDiagram>
</bpmn:definitions>`;
}

const escaped = (text) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
const extensions = (xml) => (xml ? `<bpmn:extensionElements>${xml}</bpmn:extensionElements>` : '');
const flowId = ([source, target]) => `${source}_to_${target}`;
const boundsXml = ({ x, y, width, height }) =>
  `<dc:Bounds x="${Math.round(x - width / 2)}" y="${y - height / 2}" width="${width}" height="${height}" />`;

function nodeXml({ type, id, name = '', attachedTo, attributes = '', zeebe, body = '' }, flows) {
  const references = (tag, end) =>
    flows
      .flatMap((flow) => (flow[end] === id ? [`<bpmn:${tag}>${flowId(flow)}</bpmn:${tag}>`] : []))
      .join('');
  const attached = attachedTo === undefined ? '' : `attachedToRef="${attachedTo}"`;
  return `<bpmn:${type} id="${id}" name="${escaped(name)}" ${attached} ${attributes}>
  ${extensions(zeebe)}${references('incoming', 1)}${references('outgoing', 0)}${body}</bpmn:${type}>`;
}

function flowXml(flow) {
  const [source, target, name = '', condition] = flow;
  const expression = condition
    ? `<bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${escaped(condition)}</bpmn:conditionExpression>`
    : '';
  return `<bpmn:sequenceFlow id="${flowId(flow)}" name="${name}" sourceRef="${source}" targetRef="${target}">${expression}</bpmn:sequenceFlow>`;
}

/** `x` and `y` are the center. */
function boundsOf({ type, at, attachedTo }, others) {
  const [width, height] = type.endsWith('Event') ? [36, 36] : type.endsWith('Gateway') ? [50, 50] : [100, 80];
  const host = others.get(attachedTo);
  if (host !== undefined) return { x: host.x + 20, y: host.y + host.height / 2, width, height };
  return { x: 200 + at[0] * COLUMN_WIDTH, y: 120 + at[1] * ROW_HEIGHT, width, height };
}

function shapeXml({ type, id, name = '', attachedTo }, bounds) {
  const textWidth = Math.ceil(name.length * CHARACTER_WIDTH);
  const height = Math.ceil(textWidth / MAX_LABEL_WIDTH) * LINE_HEIGHT;
  const distance = bounds.height / 2 + height / 2 + 7;
  const label = {
    x: bounds.x - (attachedTo === undefined ? 0 : 35),
    y: bounds.y + (type.endsWith('Gateway') ? -distance : distance),
    width: Math.min(textWidth, MAX_LABEL_WIDTH),
    height,
  };
  const hasLabel = name !== '' && /(Event|Gateway)$/.test(type);
  return `<bpmndi:BPMNShape id="${id}_di" bpmnElement="${id}" ${type.endsWith('Gateway') ? 'isMarkerVisible="true"' : ''}>
  ${boundsXml(bounds)}${hasLabel ? `<bpmndi:BPMNLabel>${boundsXml(label)}</bpmndi:BPMNLabel>` : ''}</bpmndi:BPMNShape>`;
}

function edgeXml(flow, bounds) {
  const waypoints = route(bounds.get(flow[0]), bounds.get(flow[1]));
  return `<bpmndi:BPMNEdge id="${flowId(flow)}_di" bpmnElement="${flowId(flow)}">
  ${waypoints.map(([x, y]) => `<di:waypoint x="${x}" y="${y}" />`).join('')}</bpmndi:BPMNEdge>`;
}

/** Straight to the right or up, down and then right, or right and then up. */
function route(source, target) {
  const right = [source.x + source.width / 2, source.y];
  const left = [target.x - target.width / 2, target.y];
  const bottom = [target.x, target.y + target.height / 2];
  if (source.y === target.y) return [right, left];
  if (source.x === target.x) return [[source.x, source.y - source.height / 2], bottom];
  if (source.y < target.y) return [[source.x, source.y + source.height / 2], [source.x, target.y], left];
  return [right, [target.x, source.y], bottom];
}
