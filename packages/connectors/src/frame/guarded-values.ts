/** Makes an expression fail if it reads a placeholder: a masked part of a variable, or a body that is not text. */
import { FeelContext, type FeelValue, fromJson, isList } from '@grevy/feel';
import { MASKED_MARK, maskedValueError } from './masked-values.js';
import { rejectUnreadable, UNREADABLE_MARK } from './unreadable-body.js';

/** Throws if the value is a placeholder. */
type Check = (value: FeelValue) => void;

/**
 * Converts a variable for FEEL so that reading a placeholder throws a `ConnectorInputError`. Its other parts can be read.
 * @param property the property whose expression reads the variable
 */
export function guardedVariable(property: string, name: string, json: string): FeelValue {
  const variable = fromJson(json);
  if (!json.includes(MASKED_MARK) && !json.includes(UNREADABLE_MARK)) return variable;
  return guarded(variable, (value) => {
    if (value === MASKED_MARK) throw maskedValueError(property, name);
    rejectUnreadable(value);
  });
}

function guarded(value: FeelValue, check: Check): FeelValue {
  check(value);
  if (isList(value)) return value.map((item) => guarded(item, check));
  return value instanceof FeelContext ? new GuardedContext(value, check) : value;
}

class GuardedContext extends FeelContext {
  constructor(
    private readonly context: FeelContext,
    private readonly check: Check,
  ) {
    super(context.identity);
  }

  override get(key: string): FeelValue | undefined {
    const value = this.context.get(key);
    return value === undefined ? undefined : guarded(value, this.check);
  }

  override get size(): number {
    return this.context.size;
  }

  override keys(): readonly string[] {
    return this.context.keys();
  }
}
