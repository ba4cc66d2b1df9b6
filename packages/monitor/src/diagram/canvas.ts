/** bpmn-js with our colours. They are custom properties, so a change of theme needs no new picture. */
import NavigatedViewer from 'bpmn-js/lib/NavigatedViewer';
import {
  type Badge,
  badgeElement,
  badgePosition,
  badgesByElement,
  placesOf,
  separateBadges,
} from './badges.js';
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

/** Style classes by element or flow. */
export type Marks = Readonly<Record<string, readonly string[]>>;

/** What a picture shows at first if it is too large to be read as a whole. */
export interface Opening {
  readonly focus: string | undefined;
  readonly framing: Framing;
  /** A file may have one diagram for each of its processes. */
  readonly processId?: string | undefined;
}

const COLOURS = {
  defaultFillColor: 'var(--d-fill)',
  defaultStrokeColor: 'var(--d-line)',
  defaultLabelColor: 'var(--d-text)',
};
const BADGES = 'grevy-badge';
const ZOOM_STEP = 1.25;
const FOCUS_PADDING_PX = 12;

export class Canvas {
  readonly #viewer: NavigatedViewer;
  readonly #watch: ResizeObserver;
  /** Element and style class. */
  #marked: ReadonlyMap<string, readonly [string, string]> = new Map();
  /** What is at each element, and its text. */
  readonly #badges = new Map<string, { readonly text: string; readonly html: HTMLElement }>();
  #focus: string | undefined;
  /** The elements that had tokens last. They stay after the end of an instance, so that the view does not jump. */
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

  /** @throws Error when the XML has no picture that can be drawn */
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

  /** An overview stays at its first focus, because its numbers change all the time. A detail follows the focus. */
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
    // The elements of a collapsed sub-process have the coordinates of another plane, and the root and the flows have none.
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

  /** Touches only what is not as before: while instances run, numbers change all the time. */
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

  /** The elements with tokens come first, so they keep their places. */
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
