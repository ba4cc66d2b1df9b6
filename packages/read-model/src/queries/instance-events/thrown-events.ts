/** Reads from a model what an event throws. No record has the code of an error end event. */
import { childOf, childrenOf } from '@grevy/bpmn/document';
import { parseXml, type XmlElement } from '@grevy/xml';
import type { Database } from '../../storage/sqlite.js';
import { fileOf } from '../definition-resource.js';

export type Thrown =
  /** The event throws an error. Its code is null if an expression computes it. */
  | { readonly kind: 'error'; readonly code: string | null }
  | { readonly kind: 'escalation' }
  /** It is unknown what the event throws, because its model has been deleted. */
  | { readonly kind: 'unknown' };

export class ThrownEvents {
  /** The thrown errors and escalations of each model, by the key of its definition. */
  readonly #models = new Map<number, ReadonlyMap<string, Thrown>>();

  constructor(private readonly database: Database) {}

  /** Returns what an event throws, or undefined if it throws neither an error nor an escalation. */
  of(definition: number, elementId: string): Thrown | undefined {
    let model = this.#models.get(definition);
    if (model === undefined) {
      const file = fileOf(this.database, definition);
      if (file === undefined) return { kind: 'unknown' };
      const parsed = parseXml(file);
      model = new Map(parsed.ok ? thrownIn(parsed.document.root, parsed.document.root) : []);
      this.#models.set(definition, model);
    }
    return model.get(elementId);
  }
}

function thrownIn(scope: XmlElement, root: XmlElement): readonly (readonly [string, Thrown])[] {
  return scope.children.flatMap((element) => {
    const thrown = thrownBy(element, root);
    return thrown === undefined
      ? thrownIn(element, root)
      : [[element.attribute('id') ?? '', thrown] as const];
  });
}

function thrownBy(element: XmlElement, root: XmlElement): Thrown | undefined {
  if (childOf(element, 'escalationEventDefinition') !== undefined) return { kind: 'escalation' };
  const reference = childOf(element, 'errorEventDefinition')?.attribute('errorRef')?.split(':').at(-1);
  if (reference === undefined) return undefined;
  const error = childrenOf(root, 'error').find((each) => each.attribute('id') === reference);
  const code = error?.attribute('errorCode');
  return { kind: 'error', code: code === undefined || code.startsWith('=') ? null : code };
}
