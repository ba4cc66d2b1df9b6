/**
 * Reads the decisions of a valid `definitions` element and the business knowledge models that they require.
 * Models that no decision requires are not read: nothing can invoke them.
 */
import type { FeelExpression, FeelUnaryTests } from '@grevy/feel';
import type { XmlElement } from '@grevy/xml';
import { BusinessKnowledgeModel } from '../logic/business-knowledge-model.js';
import type { BoxedExpression } from '../logic/logic.js';
import { Decision, type DecisionParts } from '../model/decision.js';
import { readDecisionLogic, readModelLogic } from './decision-logic.js';
import { allRead } from './all-read.js';
import { attribute, child, children } from './element-access.js';
import { ExpressionReader } from './expression.js';
import { readFormalParameters } from './formal-parameters.js';
import { readNestedExpression } from './nested-expression.js';
import type { DmnReadMeter } from './read-meter.js';
import type { Reading } from './reading.js';
import type { Requirements } from './requirements.js';
import { readVersionTag } from './version-tag.js';

type DecisionWithoutRequirements = Pick<DecisionParts, 'requiredModels' | 'logic'>;

/** One reason why a file is not a valid model, with its location if that is known. */
export interface DmnProblem {
  readonly message: string;
  /** The id of the decision that has the problem, or that requires the faulty element. */
  readonly elementId?: string | undefined;
  readonly line?: number;
}

export class ModelReader implements Reading {
  readonly problems: DmnProblem[] = [];
  readonly #expressions: ExpressionReader;
  /** The decision that is being read. */
  #decision: XmlElement | undefined;
  /** The business knowledge models by name. If several have the same name, the first one required is used for all of them. */
  readonly #models = new Map<string, BusinessKnowledgeModel | undefined>();

  constructor(
    private readonly requirements: Requirements,
    meter: DmnReadMeter | undefined,
  ) {
    this.#expressions = new ExpressionReader((text, element) => this.fail(text, element), meter);
  }

  fail(message: string, element = this.#decision): undefined {
    this.problems.push({
      message,
      elementId: this.#decision?.attribute('id'),
      ...(element && { line: element.line }),
    });
    return undefined;
  }

  expression(element: XmlElement): FeelExpression | undefined {
    return this.#expressions.expression(element);
  }

  unaryTests(element: XmlElement): FeelUnaryTests | 'any' | undefined {
    return this.#expressions.unaryTests(element);
  }

  nested(element: XmlElement | undefined): BoxedExpression | undefined {
    return readNestedExpression(element, this);
  }

  modelNamed(name: string): BusinessKnowledgeModel | undefined {
    return this.#models.has(name) ? this.#models.get(name) : this.fail(`no BKM found with name '${name}'`);
  }

  /** Reads all decisions in document order. Returns undefined if there are failures. */
  decisions(definitions: XmlElement): readonly Decision[] | undefined {
    const elements = children(definitions, 'decision');
    const logics = new Map<XmlElement, DecisionWithoutRequirements>();
    for (const element of elements) {
      this.#decision = element;
      const requiredModels = this.#requiredModels(element);
      const logic = readDecisionLogic(element, this);
      if (requiredModels && logic) logics.set(element, { requiredModels, logic });
    }
    if (this.problems.length > 0) return undefined;

    const decisions = new Map<XmlElement, Decision>();
    const decisionOf = (element: XmlElement): Decision | undefined => {
      const own = logics.get(element);
      if (own === undefined || decisions.has(element)) return decisions.get(element);
      const requiredDecisions = allRead(this.requirements.decisionsOf(element), decisionOf) ?? [];
      const decision = new Decision({
        ...names(element),
        versionTag: readVersionTag(element),
        ...own,
        requiredDecisions,
      });
      decisions.set(element, decision);
      return decision;
    };
    return allRead(elements, decisionOf);
  }

  #requiredModels(element: XmlElement): readonly BusinessKnowledgeModel[] | undefined {
    return allRead(this.requirements.modelsOf(element), (required) => this.#model(required));
  }

  #model(element: XmlElement): BusinessKnowledgeModel | undefined {
    const name = attribute(element, 'name');
    if (!this.#models.has(name)) this.#models.set(name, this.#readModel(element, name));
    return this.#models.get(name);
  }

  #readModel(element: XmlElement, name: string): BusinessKnowledgeModel | undefined {
    const required = this.#requiredModels(element);
    const encapsulatedLogic = child(element, 'encapsulatedLogic');
    const logic = readModelLogic(encapsulatedLogic, this);
    if (required === undefined || logic === undefined) return undefined;
    const parameters = encapsulatedLogic === undefined ? [] : readFormalParameters(encapsulatedLogic);
    return new BusinessKnowledgeModel(attribute(element, 'id'), name, parameters, logic, required);
  }
}

function names(decision: XmlElement): Pick<DecisionParts, 'id' | 'name' | 'resultName' | 'resultTypeRef'> {
  const id = attribute(decision, 'id');
  const name = attribute(decision, 'name');
  const variable = child(decision, 'variable');
  if (variable === undefined) return { id, name, resultName: id === '' ? name : id, resultTypeRef: '' };
  return { id, name, resultName: attribute(variable, 'name'), resultTypeRef: attribute(variable, 'typeRef') };
}
