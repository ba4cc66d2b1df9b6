/** The versions of Camunda that the gateway can report to clients, which choose features by it. */

export const VERSION_8_9 = '8.9.0';
export const VERSION_8_10 = '8.10.0';
