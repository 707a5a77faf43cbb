export { advise } from "./coach.ts"
export { commandSituation, enteredIn, objectFacts } from "./facts.ts"
