/**
 * The root component of a form, with an error boundary. form-js renders only after its import has succeeded, so a rendering error
 * would otherwise leave a half-drawn form.
 */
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
