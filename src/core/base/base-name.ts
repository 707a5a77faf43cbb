/** The last name in a path, without trailing slashes. Empty for the root. */
export const baseName = (path: string): string => path.split("/").findLast((name) => name !== "") ?? ""
