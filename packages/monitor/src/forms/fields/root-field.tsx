/** The root of a form. form-js draws after its import has succeeded, and would leave a half-drawn form if that fails. */
import { Default } from '@bpmn-io/form-js-viewer';
import { useErrorBoundary } from 'preact/hooks';

export function rootFieldOf(onFailure: (error: unknown) => void) {
  function RootField(props: object) {
    const error: unknown = useErrorBoundary(onFailure)[0];
    return error === undefined ? <Default {...props} /> : null;
  }
  RootField.config = Default.config;
  return RootField;
}
