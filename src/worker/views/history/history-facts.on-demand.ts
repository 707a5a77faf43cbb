export { viewHistory } from "./history-facts.ts"
export { viewHistoryPair } from "./history-pair.ts"
