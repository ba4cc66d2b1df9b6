/** The HTML component. That of form-js needs style elements, which the content security policy forbids (ADR 139). */
import { Html, useTemplateEvaluation } from '@bpmn-io/form-js-viewer';
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import textStyles from '../../style/form-text.css' with { type: 'text' };
import { focusableWhileScrolling } from '../../parts/scroll-area.js';
import { htmlContentOf } from '../html-content.js';
import { encodeValue } from '../inserted-values.js';
import type { FieldProps } from './field.js';

/** The styles of Markdown texts. They are in a layer, so every rule of the author wins. */
const TEXT_SHEET = new CSSStyleSheet();
TEXT_SHEET.replaceSync(
  `@layer { ${textStyles.replaceAll('.form .fjs-form .fjs-form-field-text', ':host')} }`,
);

export function HtmlField({ field }: FieldProps<{ readonly content?: string; readonly strict?: boolean }>) {
  const { content = '', strict = false } = field;
  const html = String(useTemplateEvaluation(content, { debug: true, strict, sanitizer: encodeValue }) ?? '');
  const { elements, sheets, hasColours } = useMemo(() => htmlContentOf(html), [html]);
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (host.current === null) return;
    const root = host.current.shadowRoot ?? host.current.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [TEXT_SHEET, ...sheets];
    root.replaceChildren(elements);
  }, [elements]);
  // `useScrollArea` has the hooks of the pages' Preact, whereas form-js draws this component with its own.
  const area = useRef<HTMLDivElement>(null);
  useEffect(() => focusableWhileScrolling(area.current));
  // The author can style the host of the shadow tree, so the element around the host does the clipping.
  return (
    <div class={`fjs-form-field form-html${hasColours ? ' on-white' : ''}`} ref={area}>
      <div ref={host} />
    </div>
  );
}

HtmlField.config = Html.config;
