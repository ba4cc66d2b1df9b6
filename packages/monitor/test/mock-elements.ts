// The elements that the pages parse from XML or create. Import this before the modules that draw.
import './mock-page.js';
import { parseXml } from '@grevy/xml';
import { vi } from 'vitest';

class ParsedElement {
  constructor(
    private readonly source,
    readonly parentElement = null,
  ) {
    this.id = source.attribute('id') ?? '';
    this.localName = source.localName;
    this.namespaceURI = source.namespace;
    this.children = source.children.map((child) => new ParsedElement(child, this));
    this.descendants = this.children.flatMap((child) => [child, ...child.descendants]);
    this.textContent = source.text() + this.children.map((child) => child.textContent).join('');
  }
  getAttribute = (name: string) => this.source.attribute(name) ?? null;
  querySelector = (selector: string) => this.querySelectorAll(selector)[0] ?? null;

  /** Knows `[id]`, `a, b` and `:scope > a > b`. */
  querySelectorAll(selector: string) {
    if (selector === '[id]') return this.descendants.filter(({ id }) => id !== '');
    const named = (elements, names: string) =>
      elements.filter(({ localName }) => names.split(', ').includes(localName));
    const [first, ...path] = selector.split(' > ');
    const start = first === ':scope' ? [this] : named(this.descendants, first);
    return path.reduce((parents, name) => parents.flatMap(({ children }) => named(children, name)), start);
  }
}

vi.stubGlobal(
  'DOMParser',
  class {
    parseFromString = (xml: string) => new ParsedElement(parseXml(Buffer.from(xml)).document.root);
  },
);

vi.stubGlobal('DOMRect', function () {
  return { x: 0, y: 0, width: 0, height: 0 };
});

class CreatedElement {
  dataset = {};
  style = {};
  querySelector = () => null;
  /** A mock has no layout, so its badges never overlap. */
  getBoundingClientRect = () => new DOMRect();
  childNodes = [];
  classList = { add: (...names) => (this.className += ` ${names.join(' ')}`) };
  append = (child) => this.childNodes.push(child);
  replaceChildren = (...children) => (this.childNodes = children);
  /** Each letter is a square. */
  getContext = () => ({
    measureText(text: string) {
      return { width: text.length * parseFloat(this.font) };
    },
  });
  toString = () =>
    `<${[this.className, ...Object.values(this.dataset)].join(' #')}>${this.textContent ?? this.childNodes.join('')}`;
}
document.createElement = () => new CreatedElement();
