/** Turns a hyphenated goal name into a title. */
export const goalTitle = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1).replaceAll("-", " ")
