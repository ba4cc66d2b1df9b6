processes:
  claim:
    start:
      required: [claimNo, policyNo, customer, cause, items]
      properties:
        claimNo: { type: string }
        policyNo: { type: string }
        cause: { enum: [water, fire, burglary, storm] }
        customer: { $ref: '#/$defs/customer' }
        items:
          type: array
          items:
            type: object
            required: [description, category, amount]
            properties:
              {
                description: { type: string },
                category: { type: string },
                serial: { type: [string, 'null'] },
                amount: { type: number },
              }
        photos: {}
        taskContextDisplayName: { type: string }
jobs:
  send-mail:
    reads: { required: [to, subject], properties: { to: { type: string }, subject: { type: string } } }
  screen-fraud:
    reads:
      {
        required: [customer, amount],
        properties: { customer: { $ref: '#/$defs/customer' }, amount: { type: number } },
      }
    returns: { required: [score], properties: { score: { type: number } } }
  write-letter:
    reads:
      {
        required: [to, amount, claimNo],
        properties: { to: { type: string }, amount: { type: number }, claimNo: { type: string } },
      }
    returns: { required: [letter], properties: { letter: { type: object } } }
  reconcile: {}
messages:
  documents-received:
    { required: [receipts], properties: { receipts: { type: array, items: { type: object } } } }
  customer-note: { required: [note], properties: { note: { type: string } } }
  claim-withdrawn: {}
$defs:
  customer:
    type: object
    required: [name, email, iban, country]
    properties:
      { name: { type: string }, email: { type: string }, iban: { type: string }, country: { type: string } }
