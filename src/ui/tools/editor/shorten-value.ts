const longValue = /(?<=Invalid value: [{[])(?:(?![}\]]: ).){80,}(?=[}\]]: )/

/** Elides a long object or list that a validation error quotes, so that the reason after it stays in view. */
export const withShortValue = (message: string): string => message.replace(longValue, "…")
