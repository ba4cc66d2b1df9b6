// Orders that wait in many ways at once, for the tests of imports.
import { modelToXml } from './model-language.js';

/** An order has a job with a timer, a native user task, a called instance that waits for a message, an incident and a waiting token. */
export const WAITING_ORDER = modelToXml(`process order
  start: startEvent
  fork: parallelGateway
  pack: serviceTask type=pack
  late: boundaryEvent attachedTo=pack timeDuration=PT1H cancelActivity=false
  remind: serviceTask type=remind
  approve: userTask native=true assignee=ada
  pay: callActivity calls=payment
  route: serviceTask type="=carrier"
  join: parallelGateway
  end: endEvent
  f0: start -> fork
  f1: fork -> pack
  f2: fork -> approve
  f3: fork -> pay
  f4: fork -> route
  direct: fork -> join
  f5: pack -> join
  f6: approve -> join
  f7: pay -> join
  f8: route -> join
  f9: join -> end
  f10: late -> remind`);

export const WAITING_PAYMENT = modelToXml(`process payment
  start: startEvent
  paid: intermediateCatchEvent onMessage=paid correlationKey="=id"
  f1: start -> paid`);

export const ITEM_LOOP = modelToXml(`process items
  start: startEvent
  check: serviceTask type=check loop.inputCollection="=items" loop.inputElement=item
  f1: start -> check`);
