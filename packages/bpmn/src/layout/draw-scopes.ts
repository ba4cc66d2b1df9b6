/** Decides on which plane each process and sub-process is drawn, and draws the pools and sub-processes around their content. */
import type { XmlElement } from '@grevy/xml';
import { boundsOf, type Box, contains, endOf, overlaps, padded } from './geometry.js';
import { drawLanes, HEADER, laneBoxes } from './lanes.js';
import { makeSpace } from './make-space.js';
import { isFlowNode, isInside, isSubProcess, type ModelGraph } from './model-graph.js';
import { type Draft, placeNodes } from './place-nodes.js';
import { isObstacle, Plane } from './plane.js';

const EMPTY_POOL: Box = { x: 130, y: 80, width: 400, height: 60 };
const POOL_GAP = 60;

/**
 * Draws all collaborations and processes of the file.
 * @param planes the existing planes, to which missing ones are added
 */
export function drawScopes(graph: ModelGraph, planes: Plane[]): void {
  const roots = (name: string) => graph.childrenOf(graph.root).filter(({ localName }) => localName === name);
  for (const collaboration of roots('collaboration')) drawCollaboration(graph, planes, collaboration);
  // Executable processes are drawn first, because viewers open the first diagram.
  const rank = (process: XmlElement) => (process.attribute('isExecutable') === 'true' ? 0 : 1);
  for (const process of roots('process').sort((a, b) => rank(a) - rank(b)))
    if (!graph.pools.has(process)) drawOnItsPlane(graph, planes, process);
}

function planeOf(planes: readonly Plane[], scope: XmlElement): Plane | undefined {
  const nodes = scope.children.filter(isFlowNode);
  return (
    planes.find(({ shapes }) => nodes.some((node) => shapes.has(node))) ??
    planes.find((plane) => plane.containerOf(scope) !== undefined) ??
    planes.find(({ root }) => root === scope)
  );
}

function addPlane(graph: ModelGraph, planes: Plane[], root: XmlElement): Plane {
  const plane = new Plane(graph, root);
  planes.push(plane);
  return plane;
}

function drawOnItsPlane(graph: ModelGraph, planes: Plane[], scope: XmlElement): void {
  const hasNodes = graph.childrenOf(scope).some(isFlowNode);
  const plane = planeOf(planes, scope) ?? (hasNodes ? addPlane(graph, planes, scope) : undefined);
  if (plane !== undefined) drawContent(plane, planes, scope);
}

function drawContent(plane: Plane, planes: Plane[], scope: XmlElement): void {
  const { graph } = plane;
  graph.throwIfCancelled();
  const isMissing = (node: XmlElement) =>
    !plane.shapes.has(node) && !planes.some(({ shapes }) => shapes.has(node));
  if (scope.localName === 'process') drawLanes(plane, scope);
  const drafts = new Map<XmlElement, Draft>();
  for (const subProcess of graph.childrenOf(scope).filter(isSubProcess)) {
    const isCollapsed = planes.some(({ root }) => root === subProcess);
    if (!isMissing(subProcess) || isCollapsed || encloseDrawnContent(plane, scope, subProcess)) {
      drawOnItsPlane(graph, planes, subProcess);
      continue;
    }
    for (const each of planes) each.erase(subProcess);
    const draft = new Plane(graph, subProcess);
    drawContent(draft, planes, subProcess);
    const content = draft.contentOf(subProcess);
    if (content !== undefined) drafts.set(subProcess, { plane: draft, box: padded(content, 50, 56) });
  }
  placeNodes(plane, scope, drafts, isMissing);
}

/**
 * Draws the missing shape of a sub-process around the existing shapes of its children, and returns whether there was room for it.
 * A sub-process can lose its shape while its children keep theirs, for example when its ID is changed.
 */
function encloseDrawnContent(plane: Plane, scope: XmlElement, subProcess: XmlElement): boolean {
  const content = plane.contentOf(subProcess);
  const starts = subProcess.children.filter(({ localName }) => localName === 'startEvent');
  if (content === undefined || !starts.every((start) => plane.shapes.has(start))) return false;
  const box = padded(content, 30);
  const coversOthers = [...plane.shapes.values()].some(
    (shape) =>
      isObstacle(shape) &&
      overlaps(shape.box, box) &&
      !isInside(shape.element, subProcess) &&
      !isInside(subProcess, shape.element),
  );
  if (coversOthers || !contains(plane.containerOf(scope)?.box ?? box, box)) return false;
  plane.add(subProcess, box, true);
  return true;
}

function drawCollaboration(graph: ModelGraph, planes: Plane[], collaboration: XmlElement): void {
  const pools = graph.childrenOf(collaboration).filter(({ localName }) => localName === 'participant');
  if (pools.length === 0) return;
  const plane =
    planes.find(({ root, shapes }) => root === collaboration || pools.some((pool) => shapes.has(pool))) ??
    addPlane(graph, planes, collaboration);
  const isMissing = (element: XmlElement) => !planes.some(({ shapes }) => shapes.has(element));
  const drafts = new Map<XmlElement, Draft>();
  for (const pool of pools) {
    const process = graph.referenced(pool, 'processRef');
    const home = process && planeOf(planes, process);
    const draft = new Plane(graph, pool);
    if (process !== undefined && graph.pools.get(process) === pool)
      drawContent(home ?? draft, planes, process);
    if (!isMissing(pool)) continue;
    const box = (process && poolAround(home === plane ? plane : draft, process)) ?? EMPTY_POOL;
    if (home !== plane) drafts.set(pool, { plane: draft, box });
    // The pool's process is already drawn, and the pool gets a shape around it only if that overlaps no other pool. Otherwise the
    // pool stays without a border, which BPMN allows for one pool.
    else if (
      !pools.flatMap((other) => plane.shapes.get(other) ?? []).some((other) => overlaps(other.box, box))
    )
      plane.add(pool, box, true);
  }
  const allBounds = () => boundsOf([...plane.shapes.values()].map(({ box }) => box));
  for (const [pool, draft] of drafts) {
    const others = allBounds();
    const { x, y } = others === undefined ? EMPTY_POOL : { x: others.x, y: endOf(others, 'y') + POOL_GAP };
    plane.add(pool, { ...draft.box, x, y }, true);
    plane.paste(draft.plane, draft.box, { x, y });
  }
  const right = endOf(allBounds() ?? EMPTY_POOL, 'x');
  for (const shape of [...drafts.keys()].flatMap((pool) => plane.shapes.get(pool) ?? []))
    makeSpace(plane, shape, 'x', right - endOf(shape.box, 'x'));
  placeNodes(plane, collaboration, new Map(), isMissing);
}

function poolAround(plane: Plane, process: XmlElement): Box | undefined {
  const content = plane.contentOf(process);
  const body = boundsOf(laneBoxes(plane, process)) ?? (content && padded(content, 50));
  return body && { ...body, x: body.x - HEADER, width: body.width + HEADER };
}
