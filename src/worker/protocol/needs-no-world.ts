/** Whether the engine answers a request of this type at once, whichever world is open or opening. Its response has the same prefix. */
export const needsNoWorld = (type: string): boolean => /^(lesson|scenario|source)\//.test(type)
