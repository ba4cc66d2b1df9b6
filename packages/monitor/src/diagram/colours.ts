/** The colours of BPMN and DMN diagrams. They are CSS variables, so that a diagram follows the theme. */

export const COLOURS = {
  defaultFillColor: 'var(--d-fill)',
  defaultStrokeColor: 'var(--d-line)',
  defaultLabelColor: 'var(--d-text)',
};
