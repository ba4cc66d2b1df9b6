// A German form with every component of form-js, and variables that fail every validation. Some components lack a label on purpose.
const values = [{ label: 'Köln', value: 'k' }];
const entry = (key, validate) => ({ type: 'textfield', key, label: 'Eingabe', validate });
const amount = (key, settings) => ({ type: 'number', key, label: 'Betrag', ...settings });

const INVALID_ENTRIES = [
  entry('kurz', { minLength: 3 }),
  entry('lang', { maxLength: 1 }),
  entry('mail', { validationType: 'email' }),
  entry('telefon', { validationType: 'phone' }),
  entry('plz', { pattern: '^\\d{5}$' }),
  entry('schwer', { pattern: '^(a|b)+c$' }),
  entry('eigen', { pattern: '^\\d$', patternErrorMessage: 'Bitte wie auf dem Ausweis.' }),
  entry('kaputt', { pattern: '[' }),
];
const INVALID_AMOUNTS = [
  amount('klein', { validate: { min: 2.5 } }),
  amount('gross', { validate: { max: 1 } }),
  amount('ganz', { decimalDigits: 0 }),
  amount('schritt', { increment: '1' }),
];

export const EVERY_COMPONENT = [
  { type: 'text', text: '# Antrag' },
  { type: 'html', content: '<p>Hinweis</p>' },
  entry('leer', { required: true }),
  ...INVALID_ENTRIES,
  ...INVALID_AMOUNTS,
  { type: 'select', key: 'stadt', label: 'Stadt', searchable: true, values },
  ...['select', 'radio', 'checklist', 'taglist'].map((type) => ({ type, key: type, values })),
  ...['textfield', 'textarea', 'number', 'checkbox', 'filepicker'].map((type) => ({ type, key: type })),
  ...['image', 'iframe', 'documentPreview', 'separator', 'spacer', 'button'].map((type) => ({ type })),
  { type: 'datetime', key: 'termin', subtype: 'datetime', dateLabel: 'Tag', timeLabel: 'Zeit', use24h: true },
  { type: 'expression', key: 'summe', expression: '=1', computeOn: 'change' },
  { type: 'table', id: 'voll', dataSource: '=zeilen', rowCount: 1, columns: [{ key: 'was', label: 'Was' }] },
  { type: 'table', id: 'ohne', dataSource: '=[]', columns: [{ key: 'was', label: 'Was' }] },
  { type: 'group', components: [entry('innen', {})] },
  {
    type: 'dynamiclist',
    path: 'zeilen',
    isRepeating: true,
    allowAddRemove: true,
    nonCollapsedItems: 1,
    components: [entry('was', {})],
  },
];

export const EVERY_COMPONENT_VARIABLES = {
  ...Object.fromEntries(INVALID_ENTRIES.map(({ key }) => [key, 'xy'])),
  ...Object.fromEntries(INVALID_AMOUNTS.map(({ key }) => [key, 1.5])),
  taglist: ['k'],
  zeilen: [{ was: 'Bahn' }, { was: 'Hotel' }],
};
