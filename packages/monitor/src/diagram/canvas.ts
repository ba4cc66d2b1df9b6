/**
 * Draws a process with bpmn-js, in Grevy's colours. The colours are CSS custom properties, so a change of theme needs no redraw.
 */
import NavigatedViewer from 'bpmn-js/lib/NavigatedViewer';
import {
  type Badge,
  badgeElement,
  badgePosition,
  badgesByElement,
  placesOf,
  separateBadges,
} from './badges.js';
import { COLOURS } from './colours.js';
import { fit, type Framing } from './fit.js';
import { keepWordsWhole, type TextRendererService, textStyles } from './labels.js';
import { withCompleteDiagram } from './layout.js';
import type {
  CanvasService,
  Definitions,
  EventBusService,
  OverlaysService,
  RegistryService,
} from './services.js';

/** The CSS classes to apply, keyed by the ID of an element or sequence flow. */
export type Marks = Readonly<Record<string, readonly string[]>>;

/** The initial view of a diagram that is too large to be readable as a whole. */
export interface Opening {
  readonly focus: string | undefined;
  readonly framing: Framing;
  /** The process whose diagram is opened. A file may have one diagram for each of its processes. */
  readonly processId?: string | undefined;
}

const BADGES = 'grevy-badge';
const ZOOM_STEP = 1.25;
const FOCUS_PADDING_PX = 12;

export class Canvas {
  readonly #viewer: NavigatedViewer;
  readonly #watch: ResizeObserver;
  /** The markers that are currently applied, each as an element ID and a CSS class. */
  #marked: ReadonlyMap<string, readonly [string, string]> = new Map();
  /** The badges that are currently shown, by element ID: their HTML, and their JSON text for detecting changes. */
  readonly #badges = new Map<string, { readonly text: string; readonly html: HTMLElement }>();
  #focus: string | undefined;
  /** The elements that most recently had tokens. The list is kept after the instance ends, so that the view does not jump. */
  #tokenElementIds: readonly string[] = [];
  #framing: Framing = 'overview';

  private constructor(box: HTMLElement, onPick: (elementId: string | undefined) => void) {
    this.#viewer = new NavigatedViewer({
      container: box,
      bpmnRenderer: COLOURS,
      textRenderer: textStyles(),
    });
    keepWordsWhole(this.#viewer.get<TextRendererService>('textRenderer'));
    this.#viewer.get<EventBusService>('eventBus').on('element.click', ({ element }) => {
      const isPicked = (element.parent ?? undefined) !== undefined && element.waypoints === undefined;
      onPick(isPicked ? element.id.replace(/_label$/, '') : undefined);
    });
    this.#viewer.get<EventBusService>('eventBus').on('canvas.viewbox.changed', () => this.#separateBadges());
    this.#watch = new ResizeObserver(() => this.fit());
  }

  /**
   * Draws the model into `box`.
   * @throws Error if the XML has no diagram that can be drawn
   */
  static async draw(
    box: HTMLElement,
    xml: string,
    { focus, framing, processId }: Opening,
    onPick: (elementId: string | undefined) => void,
  ): Promise<Canvas> {
    const canvas = new Canvas(box, onPick);
    canvas.#focus = focus;
    canvas.#framing = framing;
    try {
      await canvas.#viewer.importXML(withCompleteDiagram(xml));
      const { diagrams = [] } = canvas.#viewer.getDefinitions() as Definitions;
      const own = diagrams.find(({ plane }) => {
        const { id, participants = [] } = plane?.bpmnElement ?? {};
        return id === processId || participants.some(({ processRef }) => processRef?.id === processId);
      });
      if (processId !== undefined && own !== undefined && own !== diagrams[0]) await canvas.#viewer.open(own);
    } catch (error) {
      canvas.close();
      throw error;
    }
    canvas.fit();
    canvas.#watch.observe(box);
    return canvas;
  }

  close(): void {
    this.#watch.disconnect();
    this.#viewer.destroy();
  }

  /**
   * Brings an element into view. With the `detail` framing, every call scrolls. With `overview`, only the first call has an
   * effect, so that the diagram does not move whenever its instance counts are updated.
   */
  focusOn(elementId: string | undefined): void {
    if (elementId === undefined) return;
    if (this.#focus === undefined) {
      this.#focus = elementId;
      this.fit();
    } else if (this.#framing === 'detail' && this.#registry.get(elementId) !== undefined) {
      this.#focus = elementId;
      this.#canvas.scrollToElement(elementId, FOCUS_PADDING_PX);
    }
  }

  fit(): void {
    const root = this.#canvas.getRootElement();
    if (root === undefined) return;
    // Only shapes on the current plane count: elements inside a collapsed sub-process use other coordinates, and the root and the
    // flows have none.
    const subjects = [this.#focus ?? [], this.#tokenElementIds]
      .flat()
      .flatMap((id) => placesOf(id, this.#registry))
      .flatMap((id) => this.#registry.get(id) ?? [])
      .filter(({ id, width }) => width > 0 && this.#canvas.findRoot(id) === root);
    fit(this.#canvas, subjects, this.#framing);
  }

  showWhole(): void {
    this.#framing = 'whole';
    this.fit();
  }

  zoom(direction: 'in' | 'out'): void {
    const factor = direction === 'in' ? ZOOM_STEP : 1 / ZOOM_STEP;
    this.#canvas.zoom(this.#canvas.zoom() * factor, 'auto');
  }

  /**
   * Shows the markers and badges. It updates only those that have changed, because counts change constantly while instances run.
   */
  show(marks: Marks, badges: readonly Badge[]): void {
    this.#showMarks(marks);
    this.#showBadges(badgesByElement(badges, this.#registry));
    const tokens = badges.filter(({ kind }) => kind !== 'plain');
    if (tokens.length === 0 || this.#framing !== 'overview') return;
    const areFirst = this.#tokenElementIds.length === 0;
    this.#tokenElementIds = tokens.map(({ elementId }) => elementId);
    if (areFirst) this.fit();
  }

  #showMarks(marks: Marks): void {
    const marked = new Map<string, readonly [string, string]>();
    for (const [id, names] of Object.entries(marks)) {
      for (const target of [id, `${id}_label`]) {
        if (this.#registry.get(target) === undefined) continue;
        for (const name of names) marked.set(`${target} ${name}`, [target, name]);
      }
    }
    for (const [mark, [id, name]] of this.#marked) if (!marked.has(mark)) this.#canvas.removeMarker(id, name);
    for (const [mark, [id, name]] of marked) if (!this.#marked.has(mark)) this.#canvas.addMarker(id, name);
    this.#marked = marked;
  }

  #showBadges(badges: ReadonlyMap<string, readonly Badge[]>): void {
    const overlays = this.#viewer.get<OverlaysService>('overlays');
    for (const [elementId] of this.#badges) {
      if (badges.has(elementId)) continue;
      overlays.remove({ element: elementId, type: BADGES });
      this.#badges.delete(elementId);
    }
    for (const [elementId, shown] of badges) {
      const shape = this.#registry.get(elementId);
      if (shape === undefined) continue;
      const text = JSON.stringify(shown);
      const known = this.#badges.get(elementId);
      if (known?.text === text) continue;
      const html = badgeElement(shown);
      if (known !== undefined) {
        known.html.replaceChildren(...html.childNodes);
        this.#badges.set(elementId, { text, html: known.html });
        continue;
      }
      const { top, left, place } = badgePosition(shape);
      if (place !== '') html.classList.add(...place.split(' '));
      overlays.add(elementId, BADGES, { position: { top, left }, html, scale: false });
      this.#badges.set(elementId, { text, html });
    }
    this.#separateBadges();
  }

  /** Moves overlapping badges apart. Badges for tokens are placed first, so they keep their positions. */
  #separateBadges(): void {
    const groups = [...this.#badges.values()].map(({ html }) => html);
    const rankOf = (group: HTMLElement) => Number(group.querySelector('.badge:not(.b-plain)') === null);
    separateBadges(groups.sort((one, other) => rankOf(one) - rankOf(other)));
  }

  get #canvas(): CanvasService {
    return this.#viewer.get<CanvasService>('canvas');
  }

  get #registry(): RegistryService {
    return this.#viewer.get<RegistryService>('elementRegistry');
  }
}
