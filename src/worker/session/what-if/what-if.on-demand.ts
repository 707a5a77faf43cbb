export { listSetups } from "./setups.ts"
export { runWhatIf } from "./run-what-if.ts"
