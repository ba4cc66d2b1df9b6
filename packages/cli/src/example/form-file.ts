/** Builds a form file in the format in which Camunda Modeler saves it. */

/** The fields with which a person approves or rejects a request. */
export const APPROVAL_FIELDS: readonly object[] = [
  {
    id: 'decision',
    type: 'radio',
    key: 'decision',
    label: 'Decision',
    values: [
      { label: 'Approve', value: 'approved' },
      { label: 'Reject', value: 'rejected' },
    ],
    validate: { required: true },
  },
  { id: 'comment', type: 'textarea', key: 'comment', label: 'Comment' },
];

export function formFile(id: string, components: readonly object[]): string {
  const platform = { executionPlatform: 'Camunda Cloud', executionPlatformVersion: '8.9.0' };
  return `${JSON.stringify({ id, type: 'default', schemaVersion: 19, ...platform, components }, null, 2)}\n`;
}
