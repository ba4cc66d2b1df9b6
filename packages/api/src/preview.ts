/** The data that the server of `grevy preview` exchanges with its web page (ADR 139). These routes are not part of `/v2`. */

export type PreviewKind = 'form' | 'bpmn' | 'dmn';

/** The state of the preview, which each server-sent event of `GET /preview/events` carries. */
export interface PreviewState {
  readonly files: readonly PreviewFile[];
  /** The model file that was saved last. Saving the file with a model's sample variables counts as saving the model. */
  readonly saved: { readonly path: string; readonly stamp: string } | undefined;
  /** The reasons why some of the given paths have no files. */
  readonly problems: readonly string[];
  /** The findings in the contract, which concerns all files. */
  readonly findings: readonly PreviewFinding[];
}

export interface PreviewFile {
  readonly path: string;
  readonly kind: PreviewKind;
  /** A token that changes whenever the file or its sample file is saved. */
  readonly stamp: string;
  /** Whether the current version of the file cannot be shown. The preview then has the last content that could be shown. */
  readonly isBroken: boolean;
  readonly formId: string | undefined;
  readonly findings: readonly PreviewFinding[];
}

export interface PreviewFinding {
  readonly severity: 'error' | 'warning';
  readonly message: string;
  /** The model file, its sample file or the contract. */
  readonly file: string;
  readonly line?: number | undefined;
  readonly column?: number | undefined;
  /** The text of the source line that the finding refers to. */
  readonly excerpt?: string | undefined;
  readonly elementId?: string | undefined;
  readonly label?: string | undefined;
  /** The cell of a decision table that has the finding. Both indexes start at 0, and output columns follow the input columns. */
  readonly cell?: { readonly rule: number; readonly column: number } | undefined;
}

/** The response of `GET /preview/content?path=`; null if the file could never be shown. */
export interface PreviewContent {
  readonly text: string;
  readonly sample: PreviewSample;
  /** The forms that a process uses. */
  readonly forms: readonly ElementForm[];
  /** The decisions in a DMN file. */
  readonly decisions: readonly { readonly id: string; readonly name: string }[];
}

export interface PreviewSample {
  /** The sample variables, as the text of a JSON object. */
  readonly variables: string;
  /** Where the sample file is, or would be. */
  readonly path: string;
  readonly isMadeUp: boolean;
}

/** The form of a user task or of a start event. */
export type ElementForm = { readonly elementId: string } & (
  | { readonly kind: 'linked'; readonly formId: string }
  | { readonly kind: 'embedded'; readonly schema: string; readonly variables: string }
  | { readonly kind: 'external'; readonly reference: string }
);

/** The result of one decision in the response of `POST /preview/evaluation?path=`, whose request body is the variables. */
export interface PreviewEvaluation {
  readonly decisionId: string;
  /**
   * The decision's result, or undefined if the evaluation has failed. It is JSON text, as are the input and output values below.
   */
  readonly result: string | undefined;
  readonly failure: string | undefined;
  readonly evaluatedInputs: readonly { readonly inputId: string; readonly inputValue: string }[];
  readonly matchedRules: readonly {
    readonly ruleIndex: number;
    readonly evaluatedOutputs: readonly { readonly outputId: string; readonly outputValue: string }[];
  }[];
}
