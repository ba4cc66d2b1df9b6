/** The decisions of a DMN file, each with the rules that match the sample inputs and its result. */
import type { PreviewContent, PreviewEvaluation, PreviewFile } from '@grevy/api/preview';
import { Logic } from '../decisions/rules.js';
import { prettyJson } from '../format/json.js';
import { useEvaluations } from './preview-server.js';
import { SampleEditor, useEditedSample } from './sample-editor.js';

export function DecisionPreview({ file, content }: { file: PreviewFile; content: PreviewContent }) {
  const edited = useEditedSample(file.path, content.sample);
  const { value: evaluations, problem } = useEvaluations(file, edited.variables);
  return (
    <div class="with-sample">
      <div>
        {problem !== undefined && <p class="remark red">{problem}</p>}
        {content.decisions.length === 0 && <p class="soft">This file has no decision.</p>}
        {content.decisions.map(({ id, name }) => {
          const evaluation = evaluations?.find(({ decisionId }) => decisionId === id);
          const cellErrors = file.findings.flatMap(({ elementId, cell, message }) =>
            elementId === id && cell !== undefined ? [{ ...cell, message }] : [],
          );
          return (
            <article key={id} class="previewed-decision" aria-label={name}>
              <h2>{name}</h2>
              {evaluations !== undefined && <Result evaluation={evaluation} />}
              <Logic xml={content.text} decisionId={id} evaluation={evaluation} cellErrors={cellErrors} />
            </article>
          );
        })}
      </div>
      <div class="beside">
        <SampleEditor title="Sample inputs" edited={edited} />
      </div>
    </div>
  );
}

function Result({ evaluation }: { readonly evaluation: PreviewEvaluation | undefined }) {
  if (evaluation === undefined) return <p class="soft">Not evaluated, because the file has errors.</p>;
  const { failure, result, evaluatedInputs, matchedRules } = evaluation;
  if (failure !== undefined) return <p class="remark red">The evaluation fails: {failure}</p>;
  return (
    <p class="decision-result">
      <span class="soft">Result</span> <output class="json">{prettyJson(result ?? '')}</output>
      {evaluatedInputs.length > 0 && matchedRules.length === 0 && <span class="soft">No rule matches.</span>}
    </p>
  );
}
