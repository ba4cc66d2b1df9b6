/** Draws a decision requirements diagram with dmn-js, in Grevy's colours. It does not draw decision tables. */
import NavigatedViewer from 'dmn-js/lib/NavigatedViewer';
import { COLOURS } from '../diagram/colours.js';
import type { CanvasService, OverlaysService, RegistryService } from '../diagram/services.js';

const RESULTS = 'grevy-result';
const EDGE_PX = 20;
/** The space below the diagram, which is kept free for the bpmn.io logo and the result badges. */
const FOOT_PX = 70;
const MAX_RESULT_LENGTH = 40;

export class RequirementsCanvas {
  readonly #viewer: NavigatedViewer;
  readonly #watch: ResizeObserver;

  private constructor(private readonly box: HTMLElement) {
    this.#viewer = new NavigatedViewer({ container: box, drd: { drdRenderer: COLOURS } });
    this.#watch = new ResizeObserver(() => this.#fit());
  }

  /** Draws the diagram into `box`. Returns undefined if the model has no decision requirements diagram. */
  static async draw(
    box: HTMLElement,
    xml: string,
    decisionId: string,
    results: ReadonlyMap<string, string>,
  ): Promise<RequirementsCanvas | undefined> {
    const canvas = new RequirementsCanvas(box);
    await canvas.#viewer.importXML(xml, { open: false });
    const view = canvas.#viewer.getViews().find(({ type }) => type === 'drd');
    if (view === undefined) {
      canvas.close();
      return undefined;
    }
    await canvas.#viewer.open(view);
    canvas.#fit();
    canvas.#show(decisionId, results);
    canvas.#watch.observe(box);
    return canvas;
  }

  close(): void {
    this.#watch.disconnect();
    this.#viewer.destroy();
  }

  #show(decisionId: string, results: ReadonlyMap<string, string>): void {
    const active = this.#viewer.getActiveViewer();
    const registry = active?.get<RegistryService>('elementRegistry');
    if (registry?.get(decisionId) !== undefined) {
      active?.get<CanvasService>('canvas').addMarker(decisionId, 'is-selected');
    }
    for (const [id, result] of results) {
      const shape = registry?.get(id);
      if (shape === undefined) continue;
      const html = document.createElement('div');
      html.className = 'badges below';
      const badge = document.createElement('span');
      badge.className = 'badge b-plain';
      badge.textContent =
        result.length > MAX_RESULT_LENGTH ? `${result.slice(0, MAX_RESULT_LENGTH)}…` : result;
      html.append(badge);
      const position = { top: shape.height, left: shape.width / 2 };
      active?.get<OverlaysService>('overlays').add(id, RESULTS, { position, html, scale: false });
    }
  }

  #fit(): void {
    const canvas = this.#viewer.getActiveViewer()?.get<CanvasService>('canvas');
    const { clientWidth: width, clientHeight: height } = this.box;
    if (canvas === undefined || width === 0) return;
    canvas.resized();
    const { inner } = canvas.viewbox();
    const scale = Math.min(
      (width - 2 * EDGE_PX) / inner.width,
      (height - FOOT_PX - EDGE_PX) / inner.height,
      1,
    );
    canvas.viewbox({
      x: inner.x + inner.width / 2 - width / scale / 2,
      y: inner.y - EDGE_PX / scale,
      width: width / scale,
      height: height / scale,
    });
  }
}
