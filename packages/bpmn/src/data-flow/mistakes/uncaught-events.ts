/**
 * Finds errors, escalations, messages and signals that are thrown under a name that no model catches, although one catches a
 * similar name.
 */
import { throwsEvent, type ElementData } from '../element-data.js';
import type { Mistake } from './mistake.js';
import { similarNames } from './similar-names.js';

const TYPES = ['error', 'escalation', 'message', 'signal'];

export function* uncaughtEvents(elements: readonly ElementData[]): Generator<Mistake> {
  const withEvents = elements.filter(({ texts }) => texts.some(({ xml }) => TYPES.includes(xml.localName)));
  for (const type of TYPES) {
    const uses = withEvents.flatMap(({ file, xml, texts }) =>
      texts
        .filter((text) => text.xml.localName === type && text.feel === undefined)
        .map(({ text: name }) => ({
          name,
          place: { file, xml },
          throws: throwsEvent({ xml }),
        })),
    );
    const caught = new Set(uses.flatMap(({ name, throws }) => (throws ? [] : name)));
    for (const { name, place } of uses) {
      const meant = caught.has(name) ? undefined : similarNames(name, caught).find(({ isTypo }) => isTypo);
      if (meant === undefined) continue;
      yield {
        kind: 'uncaught-event',
        place,
        message: `No model catches the ${type} '${name}' by name. Did you mean '${meant.name}'?`,
      };
    }
  }
}
