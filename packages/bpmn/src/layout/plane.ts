/** The mutable state of one diagram (a BPMNPlane) while it is being completed. */
import { descendantsOf, type XmlElement } from '@grevy/xml';
import { type Axis, boundsOf, type Box, type Point, segmentsOf, shifted } from './geometry.js';
import type { ModelGraph } from './model-graph.js';

export interface Shape {
  readonly element: XmlElement;
  /** Whether other shapes lie inside this one, as in a pool, a lane, a group or an expanded sub-process. */
  readonly isContainer: boolean;
  readonly isVertical?: boolean;
  readonly isNew: boolean;
  box: Box;
  label?: Box | undefined;
}

export interface Edge {
  readonly element: XmlElement;
  readonly isNew: boolean;
  points: readonly Point[];
  label?: Box | undefined;
}

/** Whether routes must avoid a shape. Flows may cross pools, lanes and groups. */
export function isObstacle({ element: { localName } }: Shape): boolean {
  return localName !== 'participant' && localName !== 'lane' && localName !== 'group';
}

export function moveShape(shape: Shape, axis: Axis, distance: number): void {
  shape.box = shifted(shape.box, axis, distance);
  shape.label &&= shifted(shape.label, axis, distance);
}

export class Plane {
  readonly shapes = new Map<XmlElement, Shape>();
  readonly edges = new Map<XmlElement, Edge>();
  /** The BPMNShape or BPMNEdge that the file has for an element. */
  readonly stored = new Map<XmlElement, XmlElement>();

  /**
   * Creates an empty plane.
   * @param root the element that the plane shows: a collaboration, a process or a collapsed sub-process
   */
  constructor(
    readonly graph: ModelGraph,
    readonly root: XmlElement,
    readonly storedPlane?: XmlElement,
  ) {}

  shapeOf(element: XmlElement | undefined): Shape | undefined {
    return element && this.shapes.get(element);
  }

  /** The pool of a process, or the shape of a sub-process if that is expanded. */
  containerOf(scope: XmlElement): Shape | undefined {
    const shape = this.shapes.get(this.graph.pools.get(scope) ?? scope);
    return shape?.isContainer === true ? shape : undefined;
  }

  /** The bounds of all that is drawn of a process or a sub-process. */
  contentOf(scope: XmlElement): Box | undefined {
    return boundsOf(
      [...descendantsOf(scope)].flatMap(
        (each) => this.shapes.get(each)?.box ?? segmentsOf(this.edges.get(each)?.points ?? []),
      ),
    );
  }

  /** Adds a new shape, and deletes the element's edges so that they are routed again. */
  add(element: XmlElement, box: Box, isContainer = false, isVertical = false): void {
    this.graph.throwIfCancelled();
    this.shapes.set(element, { element, box, isContainer, isVertical, isNew: true, label: undefined });
    for (const connection of this.graph.connectionsAt(element)) this.edges.delete(connection.element);
  }

  /** Copies the shapes of a draft into this plane, shifted so that the draft's point `from` lies at `to`. */
  paste(draft: Plane, from: Point, to: Point): void {
    for (const { element, box, isContainer } of draft.shapes.values())
      this.add(element, { ...box, x: box.x + to.x - from.x, y: box.y + to.y - from.y }, isContainer);
  }

  /** Removes an element with its content, its boundary events and its edges, so that they are drawn anew. */
  erase(element: XmlElement): void {
    for (const each of [...descendantsOf(element), ...this.graph.boundaryEventsOf(element)]) {
      this.shapes.delete(each);
      for (const connection of this.graph.connectionsAt(each)) this.edges.delete(connection.element);
    }
  }

  /** The labels and the segments of the edges. */
  linesAndLabels(): readonly Box[] {
    const boxes = [...this.edges.values()].flatMap(({ points }) => segmentsOf(points));
    for (const drawn of [this.shapes, this.edges])
      for (const { label } of drawn.values()) if (label !== undefined) boxes.push(label);
    return boxes;
  }
}
