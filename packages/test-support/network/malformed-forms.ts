// Bodies of `multipart/form-data` that every entry has to reject.
export const FORM_TYPE = 'multipart/form-data; boundary=b';
export const FORM_END = '--b--\r\n';

export const formPart = (parameters: string, content: string, type = 'text/plain') =>
  `--b\r\nContent-Disposition: form-data; ${parameters}\r\nContent-Type: ${type}\r\n\r\n${content}\r\n`;

/** @param part one that the entry accepts */
export function malformedForms(part: string): [fault: string, body: string, contentType: string][] {
  return [
    ['103 parts and no closing boundary', part.repeat(103), FORM_TYPE],
    ['10,003 parts and no closing boundary', formPart('name=a', '').repeat(10_003), FORM_TYPE],
    ['a boundary of 252 characters', part.repeat(9), FORM_TYPE + 'b'.repeat(251)],
    ['a boundary of 253 characters', part.repeat(9), FORM_TYPE + 'b'.repeat(252)],
    ['no boundary', part + FORM_END, 'multipart/form-data'],
    ['a part without headers', `${part}--b\r\nlost\r\n${FORM_END}`, FORM_TYPE],
    ['a part without a disposition', `${part}--b\r\nA: 1\r\n\r\nlost\r\n${FORM_END}`, FORM_TYPE],
    [
      'a late part whose content type has only parameters',
      formPart('name=a', 'x'.repeat(40_000)) + formPart('name=c', '', 'a=1; c'),
      FORM_TYPE,
    ],
  ];
}
