export { commandHelp, groupHelp, optionsHelp } from "./usage.ts"
