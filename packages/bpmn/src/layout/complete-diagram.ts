/**
 * Completes the diagram of a BPMN file, for `grevy layout` and for every page that draws a process.
 *
 * Invariants:
 *  1. Only diagram elements change. Every other byte of the file stays.
 *  2. A shape that agrees with the model moves only to make space for an inserted shape, or for a container that has to grow.
 *  3. Completing the result changes nothing.
 */
import { parseXml } from '@grevy/xml';
import { isEditable, XmlEditor } from '@grevy/xml/editor';
import { BPMN_NAMESPACE } from '../document/namespaces.js';
import { BPMN_LIMIT_MESSAGES, BPMN_LIMITS } from '../limits.js';
import { drawScopes } from './draw-scopes.js';
import { ModelGraph } from './model-graph.js';
import { placeLabels } from './place-labels.js';
import { eraseOutdatedEdges, readPlanes } from './read-planes.js';
import { routeEdges } from './route-edges.js';
import { type DiagramChanges, writePlanes } from './write-planes.js';

export type { DiagramChanges };

export type CompletedDiagram =
  /** `bytes` is the completed file, or undefined if the diagram was already complete. */
  | { readonly ok: true; readonly bytes: Uint8Array | undefined; readonly changes: DiagramChanges }
  | { readonly ok: false; readonly message: string };

/**
 * Adds the missing shapes and edges to the diagram of a BPMN file.
 * @param throwIfCancelled is called often, so that the caller can enforce a deadline. The work grows quadratically with the
 * shapes.
 */
export function completeDiagram(
  bytes: Uint8Array,
  throwIfCancelled: () => void = () => undefined,
): CompletedDiagram {
  const parsed = parseXml(bytes);
  if (!parsed.ok) return { ok: false, message: `Line ${parsed.fatal.line}: ${parsed.fatal.message}` };
  const { root } = parsed.document;
  if (root.namespace !== BPMN_NAMESPACE || root.localName !== 'definitions')
    return { ok: false, message: 'The file is not a BPMN 2.0 model.' };
  if (!isEditable(bytes))
    return { ok: false, message: 'A file in ISO-2022-JP cannot be changed. Save it as UTF-8.' };
  const graph = new ModelGraph(root, throwIfCancelled);
  const elements = [...graph.byId.values()].filter(({ namespace }) => namespace === BPMN_NAMESPACE);
  if (elements.length > BPMN_LIMITS.maxLayoutElements)
    return { ok: false, message: BPMN_LIMIT_MESSAGES.layoutElements };

  const drawing = readPlanes(graph);
  const { planes } = drawing;
  drawScopes(graph, planes);
  planes.forEach(eraseOutdatedEdges);
  const drawn = new Set(planes.flatMap(({ edges }) => [...edges.keys()]));
  const connections = [...graph.connections.values()];
  for (const plane of planes) {
    throwIfCancelled();
    const missing = connections.filter(({ element }) =>
      plane.stored.has(element) ? !plane.edges.has(element) : !drawn.has(element),
    );
    routeEdges(
      plane,
      missing.filter(({ source, target }) => plane.shapes.has(source) || plane.shapes.has(target)),
    );
    placeLabels(plane);
  }
  const editor = new XmlEditor(bytes, root);
  const changes = writePlanes(editor, graph, drawing);
  return { ok: true, bytes: editor.editedBytes(), changes };
}
