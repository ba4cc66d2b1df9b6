/**
 * Types for the services of bpmn-js and dmn-js that Grevy uses. The libraries' own types come from packages that are not direct
 * dependencies.
 */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Shape extends Point {
  readonly id: string;
  readonly width: number;
  readonly height: number;
  readonly parent?: Shape;
  /** The points of a connection's line. Other shapes have none. */
  readonly waypoints?: readonly Point[];
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export interface CanvasService {
  resized(): void;
  viewbox(): Box & { readonly inner: Box; readonly outer: Pick<Box, 'width' | 'height'> };
  viewbox(box: Box): void;
  scrollToElement(id: string, paddingPx: number): void;
  zoom(): number;
  zoom(level: number, center: 'auto'): void;
  addMarker(id: string, name: string): void;
  removeMarker(id: string, name: string): void;
  getRootElement(): Shape | undefined;
  findRoot(id: string): Shape | undefined;
}

export interface RegistryService {
  get(id: string): Shape | undefined;
}

export interface OverlaysService {
  add(
    id: string,
    type: string,
    overlay: {
      readonly position: { readonly top: number; readonly left: number };
      readonly html: HTMLElement;
      readonly scale: false;
    },
  ): void;
  remove(filter: { readonly element: string; readonly type: string }): void;
}

export interface EventBusService {
  on(event: string, listener: (event: { readonly element: Shape }) => void): void;
}

export interface Definitions {
  readonly diagrams?: readonly { readonly plane?: { readonly bpmnElement?: DiagramRoot } }[];
}

interface DiagramRoot {
  readonly id: string;
  readonly participants?: readonly { readonly processRef?: DiagramRoot }[];
}
