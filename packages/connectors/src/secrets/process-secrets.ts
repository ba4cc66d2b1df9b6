/**
 * Traces where secrets occur in the variables that a connector's task gets from the rest of its process (ADR 157). It covers the
 * input mappings and input elements of the scopes around the task, and the output mappings and FEEL scripts of all elements.
 */
import { descendantsOf, type XmlElement } from '@grevy/xml';
import { extensionOf, type InputMapping, mappingsOf } from '../gateway/deployed-model.js';
import { variableOf } from '../frame/lacking-inputs.js';
import { inEither, inField, inItems, type Scope, type SecretPlace, secretPlacesOf } from './secret-places.js';

/** Mappings that are evaluated together. `seenFrom` is the innermost BPMN element whose local variables they can read. */
interface Definition {
  readonly mappings: readonly InputMapping[];
  readonly seenFrom: XmlElement | undefined;
  /** If the mappings create local variables, the BPMN element whose scope has these variables. */
  readonly localTo?: XmlElement;
  /** Whether the variable gets one item of the mapping's value, rather than the whole value. */
  readonly isItem?: boolean;
}

/** Returns the scope that the element's input mappings see. */
export function scopeAround(element: XmlElement): Scope {
  const definitions = definitionsAround(element);
  if (!definitions.some(({ mappings }) => mappings.some(({ source }) => source.includes('secrets.'))))
    return () => [];
  const byVariable = new Map<string, Set<Definition>>();
  for (const definition of definitions) {
    for (const name of definition.mappings.map(({ target }) => variableOf(target)))
      byVariable.set(name, (byVariable.get(name) ?? new Set<Definition>()).add(definition));
  }
  const traced = new Map<Definition, readonly SecretPlace[]>();

  const placesOf = (definition: Definition): readonly SecretPlace[] => {
    const known = traced.get(definition);
    if (known !== undefined) return known;
    // This temporary empty result stops the recursion in a cycle, such as a mapping from `token` to `token`.
    traced.set(definition, []);
    const places = secretPlacesOf(definition.mappings, scopeIn(definition.seenFrom, definition.localTo));
    traced.set(definition, places);
    return places;
  };

  /**
   * Returns the scope of the variables that are visible in `innermost`.
   * @param iterated a multi-instance element whose input element is also visible, although its input mappings are not
   */
  const scopeIn =
    (innermost: XmlElement | undefined, iterated?: XmlElement): Scope =>
    (name) =>
      [...(byVariable.get(name) ?? [])]
        .filter(
          ({ localTo, isItem }) =>
            localTo === undefined ||
            ancestorsOf(innermost).includes(localTo) ||
            (isItem === true && localTo === iterated),
        )
        .map((definition) => {
          const places = inField(name, placesOf(definition));
          return (definition.isItem === true ? inItems(places) : places).map(exactly);
        })
        .reduce(inEither, []);

  return scopeIn(element.parent, element);
}

/** The mappings and scripts that can give a value to a variable that this element sees, including its own input mappings. */
export function mappingsAround(element: XmlElement): readonly InputMapping[] {
  const ancestors = ancestorsOf(element);
  return definitionsAround(element)
    .filter(({ localTo }) => localTo === undefined || ancestors.includes(localTo))
    .flatMap(({ mappings }) => mappings);
}

function definitionsAround(element: XmlElement): readonly Definition[] {
  const process = ancestorsOf(element).find(({ localName }) => localName === 'process');
  return process === undefined ? [] : [...descendantsOf(process)].flatMap(definitionsOf);
}

/**
 * Tightens the rule for a secret reference in a static (non-FEEL) mapping: the secret is resolved only if the whole variable
 * still equals the text in the model. Anybody may have changed the variable since the mapping wrote it.
 */
function exactly(place: SecretPlace): SecretPlace {
  return place.position === 'static' ? { ...place, position: 'whole' } : place;
}

function definitionsOf(element: XmlElement): readonly Definition[] {
  const local = { seenFrom: element.parent, localTo: element };
  const loop = element.children.find(({ localName }) => localName === 'multiInstanceLoopCharacteristics');
  const iteration = loop && extensionOf(loop, 'loopCharacteristics');
  return [
    { ...local, mappings: mappingsOf(element, 'input') },
    { ...local, mappings: mappingIn(iteration, 'inputCollection', 'inputElement'), isItem: true },
    { seenFrom: element, mappings: mappingsOf(element, 'output') },
    {
      seenFrom: element,
      mappings: mappingIn(extensionOf(element, 'script'), 'expression', 'resultVariable'),
    },
  ].filter(({ mappings }) => mappings.length > 0);
}

function mappingIn(extension: XmlElement | undefined, from: string, to: string): readonly InputMapping[] {
  const [source, target] = [extension?.attribute(from), extension?.attribute(to)];
  return source === undefined || target === undefined ? [] : [{ source, target }];
}

/** Returns the element and its ancestors, innermost first. */
function ancestorsOf(element: XmlElement | undefined): readonly XmlElement[] {
  return element === undefined ? [] : [element, ...ancestorsOf(element.parent)];
}
