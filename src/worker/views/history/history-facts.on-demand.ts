export { viewHistory, viewTrafficHistory } from "./history-facts.ts"
export { viewHistoryPair } from "./history-pair.ts"
export { viewTestHistory } from "./test-history.ts"
