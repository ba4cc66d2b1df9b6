/** What the demo deploys: its process, its decision and its two forms. */
import { APPROVAL_FIELDS, formFile } from '../example/form-file.js';
import { FULFILLMENT_PROCESS } from './fulfillment-process.js';
import { PRODUCTS } from './orders.js';
import { RISK_DECISION } from './risk-decision.js';

const validate = { required: true };

const PLACE_ORDER = formFile('place-order', [
  { id: 'orderId', type: 'textfield', key: 'orderId', label: 'Order number', validate },
  {
    id: 'product',
    type: 'select',
    key: 'product',
    label: 'Product',
    values: PRODUCTS.map(({ name }) => ({ label: name, value: name })),
    validate,
  },
  {
    id: 'total',
    type: 'number',
    key: 'total',
    label: 'Total in euros',
    description: 'An order above 150 from a new customer is reviewed.',
    validate: { ...validate, min: 1 },
  },
  {
    id: 'customerType',
    type: 'radio',
    key: 'customerType',
    label: 'Customer',
    values: [
      { label: 'New', value: 'new' },
      { label: 'Returning', value: 'returning' },
    ],
    validate,
  },
  {
    id: 'postcode',
    type: 'textfield',
    key: 'postcode',
    label: 'Postcode',
    description: 'Anything but five digits raises an incident when the parcel is shipped.',
    validate,
  },
]);

const REVIEW_ORDER = formFile('review-order', [
  {
    id: 'order',
    type: 'text',
    text: 'A {{customerType}} customer has ordered **{{product}}** for **€{{total}}**, on invoice.',
  },
  ...APPROVAL_FIELDS,
]);

export const DEMO_RESOURCES = Object.entries({
  'order-fulfillment.bpmn': FULFILLMENT_PROCESS,
  'order-risk.dmn': RISK_DECISION,
  'place-order.form': PLACE_ORDER,
  'review-order.form': REVIEW_ORDER,
}).map(([name, text]) => ({ name, content: Buffer.from(text) }));
