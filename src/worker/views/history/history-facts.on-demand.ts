export { viewHistory } from "./history-facts.ts"
