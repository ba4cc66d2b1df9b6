/** Parses and sanitizes the content of a form's HTML component into elements and style sheets (ADR 139). */
import DOMPurify from 'dompurify';
import { withValuesAsCss, withValuesAsText } from './inserted-values.js';

export interface HtmlContent {
  readonly elements: DocumentFragment;
  readonly sheets: readonly CSSStyleSheet[];
  /** Whether the author has set any colour. Such content is assumed to be designed for a white background. */
  readonly hasColours: boolean;
}

/**
 * The DOMPurify options. Popovers, dialogs and selects are forbidden, because they draw above the whole page, where no container
 * can clip them.
 */
const SANITIZING = {
  FORBID_TAGS: ['style', 'template', 'form', 'dialog', 'select'],
  FORBID_ATTR: ['popover', 'popovertarget', 'command', 'commandfor'],
  RETURN_DOM_FRAGMENT: true as const,
};
const COLOUR = /(?:^|[\s;{])(?:color|background(?:-color|-image)?|fill)\s*:/i;
const DARK_SCHEME = /prefers-color-scheme:\s*dark/;

/**
 * Parses and sanitizes the HTML.
 * @param html the HTML, whose inserted values are still encoded by `encodeValue`
 */
export function htmlContentOf(html: string): HtmlContent {
  // The HTML is parsed in a template element, where it loads no resources and its style elements do not violate the content
  // security policy.
  const template = document.createElement('template');
  template.innerHTML = html;
  const styles = [...template.content.querySelectorAll('style')];
  for (const style of styles) style.remove();
  insertValues(template.content);
  const elements = DOMPurify.sanitize(template.innerHTML, SANITIZING) ?? new DocumentFragment();
  for (const link of elements.querySelectorAll('a, area')) {
    link.setAttribute('target', '_blank');
    link.setAttribute('rel', 'noopener');
  }
  const css = [
    ...styles.map(({ textContent }) => textContent ?? ''),
    ...[...elements.querySelectorAll('[style]')].map((element) => element.getAttribute('style') ?? ''),
  ];
  const hasColours =
    css.some((text) => COLOUR.test(text)) || elements.querySelector('[color], [bgcolor], svg') !== null;
  return { elements, sheets: styles.map(sheetOf), hasColours };
}

function insertValues(node: Node): void {
  if (node instanceof Text) node.data = withValuesAsText(node.data);
  for (const attribute of node instanceof Element ? node.attributes : [])
    attribute.value = (attribute.name === 'style' ? withValuesAsCss : withValuesAsText)(attribute.value);
  node.childNodes.forEach(insertValues);
}

/** Converts a style element to a constructed style sheet. Such a sheet ignores `@import` rules. */
function sheetOf(style: Element): CSSStyleSheet {
  const sheet = new CSSStyleSheet({ media: style.getAttribute('media') ?? '' });
  sheet.replaceSync(withValuesAsCss(style.textContent ?? ''));
  for (const rule of sheet.cssRules) {
    // Authors declare custom properties on `:root`, which matches nothing in a shadow tree, so it becomes `:host`.
    if (rule instanceof CSSStyleRule) rule.selectorText = rule.selectorText.replaceAll(':root', ':host');
    // Dark-mode rules are disabled, because a component with colours has a white background in both themes.
    if (rule instanceof CSSMediaRule && DARK_SCHEME.test(rule.conditionText))
      rule.media.mediaText = 'not all';
  }
  return sheet;
}
