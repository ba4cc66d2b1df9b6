/**
 * Makes labels wrap as they do in Camunda Modeler. Shapes are sized for the Modeler's font, Arial, which not every computer has.
 * With a wider substitute font, bpmn-js would split words that no longer fit their box.
 */

const FONT = 'Arial, sans-serif';
/** The Modeler's font sizes in px, for labels inside shapes and for labels beside events, gateways and flows. */
const INNER_SIZE = 12;
const OUTER_SIZE = 11;
const SAMPLE = 'Approval needed';
/** The width of `SAMPLE` in Arial at a font size of 1 px. */
const SAMPLE_WIDTH = 7.56;
/** The smallest factor by which a label's font is shrunk. A word that still does not fit is split. */
const MIN_SCALE = 0.75;
/** Matches the places where a line may break. Chinese, Japanese and Thai text can break without a space. */
const BREAKS = /[\s\u00ad\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]|(?<=-)/u;

interface TextOptions {
  readonly box?: { readonly width?: number };
  readonly padding?: number;
  readonly style?: { readonly fontSize?: number };
}

export interface TextRendererService {
  createText(text: string, options?: TextOptions): SVGElement;
}

const ruler = document.createElement('canvas').getContext('2d');

function widthOf(text: string, fontSize: number): number {
  if (ruler === null) return 0;
  ruler.font = `${fontSize}px ${FONT}`;
  return ruler.measureText(text).width;
}

/**
 * Returns the options for the text renderer of bpmn-js. If Arial is replaced by a wider font, the font size is reduced to
 * compensate.
 */
export function textStyles() {
  const scale = Math.min(1, (SAMPLE_WIDTH * INNER_SIZE) / widthOf(SAMPLE, INNER_SIZE));
  return {
    defaultStyle: { fontFamily: FONT, fontSize: INNER_SIZE * scale },
    externalStyle: { fontSize: OUTER_SIZE * scale },
  };
}

/** Makes a label a little smaller where its longest word would be split otherwise. */
export function keepWordsWhole(renderer: TextRendererService): void {
  const createText = renderer.createText.bind(renderer);
  const { defaultStyle } = textStyles();
  renderer.createText = (text, options = {}) => {
    const style = { ...defaultStyle, ...options.style };
    const available = (options.box?.width ?? Infinity) - 2 * (options.padding ?? 0) - 1;
    const widest = text
      .split(BREAKS)
      .reduce((most, word) => Math.max(most, widthOf(word, style.fontSize)), 0);
    const scale = available / widest;
    const isShrunk = scale < 1 && scale >= MIN_SCALE;
    return createText(
      text,
      isShrunk ? { ...options, style: { ...style, fontSize: style.fontSize * scale } } : options,
    );
  };
}
