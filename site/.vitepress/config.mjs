// How VitePress shows the manual. Its Markdown is that of a Git host, so what VitePress adds to the syntax is switched off.
import { PAGES, routeOf, sidebar } from '../pages.mjs';

/** In characters. */
const LONG_NAME = 20;
const LONG_CELL = 50;

/** The anchors of GitHub, which the links in the manual use. */
const slugify = (heading) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\p{M}_\- ]/gu, '')
    .replaceAll(' ', '-');

/** Changes the HTML that a rule of markdown-it renders. */
function amend(markdown, rule, change) {
  const render = markdown.renderer.rules[rule];
  markdown.renderer.rules[rule] = (tokens, index, ...rest) =>
    change(render(tokens, index, ...rest), tokens[index]);
}

/** A page becomes a template of Vue, which would evaluate the double braces of FEEL, Helm and connectors. */
const withPlainBraces = (html) => html.replaceAll('{{', '&#123;&#123;');

function configureMarkdown(markdown) {
  markdown.disable('emoji');
  // Tables need the line break; any other angle bracket is text.
  amend(markdown, 'text', (html) => withPlainBraces(html).replaceAll('&lt;br&gt;', '<br>'));
  amend(markdown, 'code_inline', (html, { content }) =>
    // A long name wraps between its parts, so that it does not push the rest of a table out of sight.
    withPlainBraces(content.length > LONG_NAME ? html.replace(/\w[._/,](?=\w)/g, '$&<wbr>') : html),
  );
  markdown.renderer.rules.td_open = (tokens, index, options, _environment, renderer) => {
    if (tokens[index + 1].content.length > LONG_CELL) tokens[index].attrSet('class', 'long');
    return renderer.renderToken(tokens, index, options);
  };
  amend(markdown, 'fence', (html, { info, content }) =>
    info === 'mermaid' ? `<MermaidDiagram source="${encodeURIComponent(content)}" />` : html,
  );
  // With a target, the browser opens a file itself, and the router does not take it for a page.
  amend(markdown, 'link_open', (html) => html.replace(/ href="[./]+files\//, ' target="_self"$&'));
}

export default {
  title: 'Grevy',
  description: 'The manual of Grevy, a BPMN workflow engine that is compatible with Camunda 8',
  srcDir: PAGES,
  cacheDir: '.cache/vite',
  // Otherwise every page repeats the navigation and the list of all pages.
  metaChunk: true,
  // dead-links.mjs checks them, and their anchors too.
  ignoreDeadLinks: true,
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  // The index of the search is one large chunk, which is loaded when the search opens.
  vite: { build: { chunkSizeWarningLimit: 4_000 } },
  markdown: {
    html: false,
    linkify: false,
    attrs: { disable: true },
    anchor: { slugify },
    languageAlias: { haproxy: 'ini' },
    config: configureMarkdown,
  },
  themeConfig: {
    nav: [
      { text: 'Overview', link: routeOf('README.md') },
      { text: 'Manual', link: '/' },
    ],
    sidebar: sidebar(),
    outline: [2, 3],
    search: { provider: 'local', options: { detailedView: true } },
  },
};
