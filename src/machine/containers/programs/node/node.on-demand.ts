import { node } from "./process.ts"

export const loadNode = (): typeof node => node
export { npm } from "./npm.ts"
