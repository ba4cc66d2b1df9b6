/**
 * The HTML component of a form. It replaces the form-js component, whose style elements the content security policy forbids
 * (ADR 139).
 */
import { Html, useTemplateEvaluation } from '@bpmn-io/form-js-viewer';
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import textStyles from '../../style/form-text.css' with { type: 'text' };
import { focusableWhileScrolling } from '../../parts/scroll-area.js';
import { htmlContentOf } from '../html-content.js';
import { encodeValue } from '../inserted-values.js';
import type { FieldProps } from './field.js';

/**
 * The default styles of the HTML, which are those of Markdown texts. They are in a cascade layer, so that the form author's rules
 * always win.
 */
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
  // `useScrollArea` cannot be used here: it calls the hooks of the monitor's Preact, and form-js renders this component with its
  // own Preact.
  const area = useRef<HTMLDivElement>(null);
  useEffect(() => focusableWhileScrolling(area.current));
  // The outer element clips the content, because the form's author can restyle the shadow host inside it.
  return (
    <div class={`fjs-form-field form-html${hasColours ? ' on-white' : ''}`} ref={area}>
      <div ref={host} />
    </div>
  );
}

HtmlField.config = Html.config;
