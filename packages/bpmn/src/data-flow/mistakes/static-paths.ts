/**
 * Finds mappings whose source looks like a variable path, such as `order.total`, but lacks the leading `=`. This check needs no
 * knowledge of the variable, so it also covers variables that no model defines.
 */
import type { DataFlow } from '../data-flow.js';
import { lookUp } from '../scope.js';
import { missingEqualsSigns } from './missing-equals-signs.js';
import type { Mistake } from './mistake.js';

const PATH = /^[\p{L}_][\p{L}\p{N}_]*(?:\.[\p{L}_][\p{L}\p{N}_]*|\[-?\d+\])+$/u;
/** Matches host names, file names and Java class names, which contain dots but are not variable paths. */
const DOTTED_CONSTANT =
  /^(?:www|com|org|io)\.|\.(?:com|org|io|de|local|internal|pdf|csv|json|xml|html|txt|md|docx|xlsx|png|jpg|zip)$/;
/**
 * Matches event names such as `order.created`, which contain dots but are not variable paths. `TAKES_NAME` matches the names of
 * mapping targets that usually hold such a constant, for example `topic`.
 */
const EVENT_NAME = /\.(?:\p{Ll}+ed|paid|sent)$/u;
const TAKES_NAME =
  /(?:topic|queue|channel|subject|event|type|key|template|table|host|file|path|field|method|operation|action|scope|permission)(?:_?name|_?id)?$/i;

export function* staticPaths(flow: DataFlow): Generator<Mistake> {
  const readNames = new Set(flow.reads.flatMap(({ read }) => (read.kind === 'variable' ? read.name : [])));
  let reported: ReadonlySet<unknown> | undefined;
  for (const by of flow.models.elements) {
    for (const { kind, variable, path, source } of by.assignments) {
      const text = source.text.trim();
      if (source.name !== 'source' || !PATH.test(text) || DOTTED_CONSTANT.test(text)) continue;
      reported ??= new Set([...missingEqualsSigns(flow)].map(({ place }) => place.xml));
      if (reported.has(source.xml)) continue;
      const [first = '', ...fields] = text.split(/[.[]/);
      const target = path.at(-1) ?? variable;
      const isNamedAlike = target.toLowerCase().endsWith((fields.at(-1) ?? text).toLowerCase());
      const looksLikeData =
        kind === 'output' ||
        readNames.has(first) ||
        lookUp(flow.scopesOf(by).loop, first) !== undefined ||
        /\[|\p{Ll}\p{Lu}|\.(?:id|name|email|address|amount|total|price)$/u.test(text);
      if (!isNamedAlike && (!looksLikeData || EVENT_NAME.test(text) || TAKES_NAME.test(target))) continue;
      yield {
        kind: 'missing-equals-sign',
        place: { file: by.file, xml: source.xml },
        message: `source '${text}' does not begin with '=', so it is a plain string and is not evaluated. Did you mean '=${text}'?`,
      };
    }
  }
}
